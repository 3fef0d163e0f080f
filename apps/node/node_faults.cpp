#include "apps/node/node_faults.hpp"

#include "runtime/base/disk_pace.hpp"
#include "runtime/cluster/links/partition.hpp"
#include "runtime/host/clock.hpp"
#include "runtime/host/timed_signals.hpp"
#include "runtime/net/name_lookup.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <csignal>
#include <cstring>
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
  rlimit before{};
  if (::getrlimit(RLIMIT_FSIZE, &before) != 0)
    return refuse(refusal_code::failed, std::strerror(errno));
  if (before.rlim_cur == 0)
    return refuse(refusal_code::failed, "writes are already failing");
  const rlimit none{0, before.rlim_max};
  if (::setrlimit(RLIMIT_FSIZE, &none) != 0)
    return refuse(refusal_code::failed, std::strerror(errno));
  return heal_function{[before]() -> std::optional<std::string> {
    return ::setrlimit(RLIMIT_FSIZE, &before) == 0 ? std::nullopt : std::optional<std::string>{std::strerror(errno)};
  }};
}

outcome<heal_function> slow_disk(const blow& given) {
  constexpr milliseconds most{10'000}; // a node that ends waits for its last lines
  const auto delay = faults::span_param(given.wish, "delay", write_default);
  if (!delay)
    return base::failure{delay.fault()};
  if (delay.value().count() <= 0 || delay.value() > most)
    return refuse(refusal_code::bad_value, fmt::format("'delay' of disk_slow is 1 to {} ms", most.count()));
  base::slow_disk(delay.value());
  return heal_function{[] {
    base::slow_disk(milliseconds{0});
    return healed();
  }};
}

outcome<heal_function> lose_names(const blow&) {
  net::lose_names(true);
  return heal_function{[] {
    net::lose_names(false);
    return healed();
  }};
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
