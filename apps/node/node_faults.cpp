#include "apps/node/node_faults.hpp"

#include "runtime/base/disk_pace.hpp"
#include "runtime/cluster/links/partition.hpp"
#include "runtime/host/clock.hpp"
#include "runtime/host/timed_signals.hpp"
#include "runtime/net/name_lookup.hpp"

#include <fmt/format.h>

#include <csignal>
#include <mutex>
#include <set>
#include <sstream>
#include <sys/resource.h>

namespace cafnode::node {

namespace {

using faults::blow;
using faults::heal_function;
using faults::outcome;
using faults::refusal;
using faults::refusal_code;
using std::chrono::milliseconds;

constexpr milliseconds answer_first{50}; // whoever asked is told before this process cannot tell any more
constexpr milliseconds freeze_max{600'000};
constexpr milliseconds write_default{200};

base::failure<refusal> refuse(refusal_code code, std::string text) {
  return base::failure{refusal{code, std::move(text)}};
}

/// What heals by itself, or with the fault's time.
std::optional<std::string> healed() {
  return std::nullopt;
}

/// The faults of one kind that are under way. They change the whole process, so the last one to end undoes that.
template<class Value>
class overlapping_faults {
public:
  /// `apply` gets the strongest value that is in force, and none after the last fault.
  heal_function add(Value value, void (*apply)(std::optional<Value>)) {
    const std::lock_guard guard{mutex_};
    const auto own = values_.insert(value);
    apply(*values_.rbegin());
    return [this, own, apply] {
      const std::lock_guard healing{mutex_};
      values_.erase(own);
      apply(values_.empty() ? std::nullopt : std::optional{*values_.rbegin()});
      return healed();
    };
  }

private:
  std::mutex mutex_;
  std::multiset<Value> values_;
};

outcome<heal_function> signal_self(int number) {
  const auto sent = host::send_signals_later({{answer_first, number}});
  return sent ? outcome<heal_function>{heal_function{}} : refuse(refusal_code::failed, sent.fault());
}

outcome<heal_function> freeze(const blow& given) {
  const auto span = given.wish.lasts;
  if (span.count() == 0 || span > freeze_max)
    return refuse(refusal_code::bad_value,
                  fmt::format("freeze_node needs a time of 1 to {} ms: a frozen process cannot be told to continue",
                              freeze_max.count()));
  const auto sent = host::send_signals_later({{answer_first, SIGSTOP}, {span, SIGCONT}});
  return sent ? outcome<heal_function>{heal_function{healed}} : refuse(refusal_code::failed, sent.fault());
}

outcome<heal_function> step_clock(const blow& given) {
  const auto by = faults::span_param(given.wish, "by", milliseconds{0});
  if (!by)
    return base::failure{by.fault()};
  if (by.value().count() == 0)
    return refuse(refusal_code::bad_value, "step_clock needs 'by': forward, or back with a minus");
  host::step_wall_clock(by.value());
  return heal_function{[back = -by.value()] {
    host::step_wall_clock(back);
    return healed();
  }};
}

/// No file may grow or be written to: what has to cope with a full disk gets EFBIG where that gives ENOSPC.
outcome<heal_function> fill_disk(const blow&) {
  static const auto usual = [] {
    rlimit limit{RLIM_INFINITY, RLIM_INFINITY};
    ::getrlimit(RLIMIT_FSIZE, &limit);
    return limit;
  }();
  static overlapping_faults<bool> under_way;
  return under_way.add(true, [](std::optional<bool> is_full) {
    const rlimit limit{is_full ? 0 : usual.rlim_cur, usual.rlim_max};
    ::setrlimit(RLIMIT_FSIZE, &limit); // a soft limit below the hard one is never refused
  });
}

outcome<heal_function> slow_disk(const blow& given) {
  constexpr milliseconds most{10'000}; // a node that ends waits for its last lines
  const auto delay = faults::span_param(given.wish, "delay", write_default);
  if (!delay)
    return base::failure{delay.fault()};
  if (delay.value().count() <= 0 || delay.value() > most)
    return refuse(refusal_code::bad_value, fmt::format("'delay' of disk_slow is 1 to {} ms", most.count()));
  static overlapping_faults<milliseconds> under_way;
  return under_way.add(delay.value(),
                       [](std::optional<milliseconds> longest) { base::slow_disk(longest.value_or(milliseconds{0})); });
}

outcome<heal_function> lose_names(const blow&) {
  static overlapping_faults<bool> under_way;
  return under_way.add(true, [](std::optional<bool> are_lost) { net::lose_names(are_lost.has_value()); });
}

/// The target lists nodes, with commas between.
outcome<heal_function> cut_links(const blow& given) {
  const auto& wanted = given.wish;
  if (wanted.target.empty() || wanted.lasts.count() == 0 || wanted.lasts > freeze_max)
    return refuse(
        refusal_code::bad_value,
        fmt::format("net_cut needs the nodes to cut off as its target, and a time of 1 to {} ms", freeze_max.count()));
  std::vector<std::string> peers;
  std::istringstream names{wanted.target};
  for (std::string name; std::getline(names, name, ',');)
    peers.push_back(name);
  const auto spared = wanted.params.find("spare");
  cluster::block_peers(peers, spared == wanted.params.end() ? "" : spared->second);
  return heal_function{[peers] {
    cluster::unblock_peers(peers);
    return healed();
  }};
}

} // namespace

faults::fault_kinds node_faults() {
  using aim = faults::fault_kind::aim;
  faults::fault_kinds kinds;
  kinds["disk_full"] = {aim::node, {}, &fill_disk};
  kinds["disk_slow"] = {aim::node, {"delay"}, &slow_disk};
  kinds["freeze_node"] = {aim::node, {}, &freeze, true};
  kinds["kill_node"] = {aim::node, {}, [](const blow&) { return signal_self(SIGKILL); }};
  kinds["lose_names"] = {aim::node, {}, &lose_names};
  kinds["net_cut"] = {aim::node, {"spare"}, &cut_links};
  kinds["step_clock"] = {aim::node, {"by"}, &step_clock};
  kinds["stop_node"] = {aim::node, {}, [](const blow&) { return signal_self(SIGTERM); }};
  return kinds;
}

} // namespace cafnode::node
