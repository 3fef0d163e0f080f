#include "chaos/script/actor_sweep.hpp"

#include "chaos/script/actor_paths.hpp"
#include "chaos/script/node_targets.hpp"
#include "conf/scalar.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

namespace cafnode::chaos {

namespace {

constexpr std::string_view instance_level = "INSTANCE";
constexpr std::int64_t budget_wait_max_us = 90'000'000; // longer than the default restart period
constexpr std::int64_t warm_up_us = 2'000'000;          // so that the first kill meets resting orders

/// An actor's kind is its path without the names of its node, its region and its connection.
class actor_kinds {
public:
  /// `seen` outlives it.
  explicit actor_kinds(const sight& seen) {
    for (const auto& region : seen.regions)
      regions_.insert(region);
    for (const auto& connection : seen.connections)
      connections_.insert(connection.path);
    for (const auto& actor : seen.actors)
      if (actor.has_instances)
        factories_.insert(actor.path);
  }

  [[nodiscard]] std::string of(std::string_view actor) const {
    std::string kind{level_of(actor)};
    while (!(actor = supervisor_of(actor)).empty())
      kind = fmt::format("{}/{}", level_of(actor), kind);
    return kind;
  }

private:
  [[nodiscard]] std::string level_of(std::string_view actor) const {
    const auto above = supervisor_of(actor);
    if (regions_.contains(local_path(actor)))
      return "REGION";
    if (connections_.contains(actor) || local_path(above) == sessions_path)
      return "CONNECTION";
    const auto name = actor.substr(actor.rfind('/') + 1);
    if (!factories_.contains(above))
      return std::string{name};
    // The second part of a name such as "deribit.market_data" says what the instance does.
    const auto job = name.substr(std::min(name.find('.'), name.size()));
    return fmt::format("{}{}", instance_level, job.substr(0, job.find('.', 1)));
  }

  std::set<std::string_view> regions_, connections_, factories_;
};

bool freezes(const sweep_steps& sweep) {
  return sweep.fault.what.type == "freeze_actor";
}

bool runs_on_demand(std::string_view kind) {
  return kind.find(instance_level) != std::string_view::npos;
}

/// An actor that has vanished from its tree is in no state, so no check of states would miss it.
std::vector<std::string> due_back(const std::string& victim, const sight& seen, const actor_kinds& kinds) {
  std::vector<std::string> paths{victim};
  for (const auto& actor : seen.actors)
    if (actor.state == "running" && is_at_or_below(actor.path, supervisor_of(victim)) && !is_pooled(actor.path) &&
        !runs_on_demand(kinds.of(actor.path)))
      paths.push_back(actor.path);
  return paths;
}

/// Leaves one restart for a real fault, unless only one is allowed.
bool has_restart_to_spare(const seen_actor& supervisor) {
  return supervisor.restarts_in_window + (supervisor.restarts_allowed > 1 ? 1 : 0) < supervisor.restarts_allowed;
}

/// Depth first.
std::vector<recorded_recovery> rows_for(const sight& seen, std::string_view target) {
  const actor_kinds kinds{seen};
  std::map<std::string, recorded_recovery> sorted;
  for (const auto& actor : seen.actors) {
    if (!covers_actor(target, actor.path))
      continue;
    const auto kind = kinds.of(actor.path);
    auto key = kind;
    std::ranges::replace(key, '/', '\0'); // "a/b" comes before "a-b"
    sorted[key].kind = kind;
  }
  std::vector<recorded_recovery> rows;
  rows.reserve(sorted.size());
  for (auto& [key, row] : sorted)
    rows.push_back(std::move(row));
  return rows;
}

} // namespace

actor_sweep::actor_sweep(const script& played, const sight& seen, run_record& record, std::int64_t began_us,
                         std::int64_t now_us)
    : script_{&played},
      wanted_{played.sweep.value_or(sweep_steps{})},
      record_{&record},
      began_us_{began_us},
      due_us_{now_us + warm_up_us} {
  record.recoveries = rows_for(seen, wanted_.fault.what.target);
  // The deepest come first: an actor that runs only on demand may go with a service above or beside its supervisor.
  std::vector<std::size_t> order(record.recoveries.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_sort(order, std::greater{}, [&record](std::size_t place) {
    return std::ranges::count(record.recoveries[place].kind, '/');
  });
  for (const auto place : order) {
    const auto& kind = record.recoveries[place].kind;
    if (supervisor_of(kind).empty())
      continue;
    turns_.push_back({place, record.steps.size(), record.checks.size()});
    record.steps.push_back({kind, wanted_.fault.what.type});
    auto& check = record.checks.emplace_back();
    check.step = kind;
    check.id = "recovers";
    check.wants = "it runs again, and all is steady within " + conf::write_duration(wanted_.within);
    check.most_us = std::chrono::microseconds{wanted_.within}.count();
  }
}

void actor_sweep::take(const told_event& happened) {
  // A frozen actor may be asked to stop before its stall is found, as when its pool gives its connection up.
  const bool is_end =
      happened.what.kind == "child_ended" || (freezes(wanted_) && happened.what.kind == "child_stopped");
  if (!outage_ || outage_->has_ended || happened.at_us < outage_->asked_us || !is_end ||
      happened.what.subject != row().actor)
    return;
  outage_->has_ended = true;
  outage_->killed_us = std::min(outage_->killed_us, happened.at_us); // the answer to the kill may have been lost
}

/// Counts are left out: under order flow, some request is always on its way.
std::string actor_sweep::what_is_amiss(const scene& now, const outage& current) const {
  if (!current.has_ended)
    return "its supervisor has not reported its end";
  for (const auto& actor : current.actors)
    if (!now.is_running(actor))
      return actor + " does not run";
  for (const auto& check : script_->steady.checks)
    if (check.subject != looks_at::count && !now.holds(check))
      return now.found(check);
  return now.lacks_master() ? "no node is master" : now.silent();
}

void actor_sweep::see(const scene& now, std::int64_t at_us) {
  if (!outage_)
    return;
  if (outage_->has_ended && !row().restarted_us && now.is_running(row().actor))
    row().restarted_us = at_us - outage_->killed_us;
  if (!what_is_amiss(now, *outage_).empty())
    outage_->healthy_us.reset();
  else if (!outage_->healthy_us)
    outage_->healthy_us = at_us;
}

std::optional<fault_order> actor_sweep::pass(const scene& now, const actor_picker& picker, std::int64_t known_us,
                                             std::int64_t now_us, const std::vector<std::string>& story) {
  if (!outage_)
    return is_over() || now_us < due_us_ ? std::nullopt : choose(now.latest(), picker, now_us);
  const auto& current = *outage_;
  const auto deadline_us = current.killed_us + std::chrono::microseconds{wanted_.within}.count();
  if (current.healthy_us.value_or(known_us) > deadline_us) {
    record_->checks[turns_[current_].check].story = story;
    finish(finding::failed, current.healthy_us ? "it recovered too late" : what_is_amiss(now, current), deadline_us);
    close(now_us); // the next kill would meet a cluster that is hurt already
  } else if (current.healthy_us &&
             known_us - *current.healthy_us >= std::chrono::microseconds{script_->steady.hold}.count()) {
    row().recovered_us = *current.healthy_us - current.killed_us;
    finish(finding::passed, {}, *current.healthy_us);
  }
  return std::nullopt;
}

std::optional<fault_order> actor_sweep::choose(const sight& seen, const actor_picker& picker, std::int64_t now_us) {
  const actor_kinds kinds{seen};
  bool exists = false, may_restart = false;
  const auto* victim = picker.pick(seen, [&](const seen_actor& actor, const seen_actor* supervisor) {
    if (supervisor == nullptr || kinds.of(actor.path) != row().kind ||
        !covers_actor(wanted_.fault.what.target, actor.path))
      return false;
    exists = true;
    may_restart = may_restart || supervisor->restarts_allowed > 0;
    return has_restart_to_spare(*supervisor);
  });
  auto& step = record_->steps[turns_[current_].step];
  if (step.from_us < 0)
    step.from_us = now_us - began_us_;
  if (victim != nullptr) {
    row().actor = victim->path;
    step.does = fmt::format("{} {}", wanted_.fault.what.type, victim->path);
    outage_ = outage{due_back(victim->path, seen, kinds), now_us, now_us};
    // It thaws during a later step, beside its successor, and the checker sees any harm that it does then.
    const auto lasts = freezes(wanted_) ? wanted_.within : std::chrono::milliseconds{};
    return fault_order{wanted_.fault.what.type, exact_target(victim->path), {}, lasts};
  }
  if (may_restart && now_us - due_us_ > budget_wait_max_us)
    finish(finding::broken, "not killed: its supervisor has had no restart to spare for 90 s", now_us);
  else if (may_restart)
    step.does = "waits until its supervisor has a restart to spare";
  else if (exists)
    finish(finding::skipped, "its supervisor allows no restart", now_us);
  else if (runs_on_demand(row().kind))
    finish(finding::skipped, "it runs on demand, and is no longer wanted", now_us);
  else if (now_us - due_us_ > std::chrono::microseconds{wanted_.within}.count())
    finish(finding::broken, "no actor of this kind runs any more", now_us);
  return std::nullopt;
}

void actor_sweep::injected(std::int64_t at_us) {
  if (!outage_)
    return;
  outage_->killed_us = at_us;
  row().from_us = outage_->asked_us - began_us_;
}

void actor_sweep::refused(const std::string& why, std::int64_t now_us) {
  finish(finding::broken, "not killed: " + why, now_us);
}

void actor_sweep::finish(finding result, std::string found, std::int64_t at_us) {
  auto& check = record_->checks[turns_[current_].check];
  check.result = row().result = result;
  check.found = row().note = std::move(found);
  check.from_us = (outage_ ? outage_->killed_us : at_us) - began_us_;
  check.at_us = at_us - began_us_;
  if (auto& step = record_->steps[turns_[current_].step]; step.from_us >= 0)
    step.to_us = check.at_us;
  outage_.reset();
  due_us_ = at_us;
  ++current_;
}

void actor_sweep::close(std::int64_t now_us) {
  while (!is_over())
    finish(finding::skipped, "the run ended first", now_us);
}

} // namespace cafnode::chaos
