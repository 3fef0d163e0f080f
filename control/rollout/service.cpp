#include "control/rollout/service.hpp"

#include "conf/settings.hpp"
#include "control/push/later_changes.hpp"
#include "control/rollout/event_kinds.hpp"
#include "control/rollout/queries.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control::rollout {

namespace {

constexpr std::chrono::milliseconds busy_step{50};
constexpr std::chrono::seconds idle_step{1};
constexpr std::chrono::seconds catch_up_max{1};
constexpr std::chrono::seconds removals_every{10};
constexpr std::size_t removals_max = 64; // at a time

/// Whether each node ran its own configuration: before the first version, or after that was undone.
bool is_without_document(const cluster_state& state, std::uint64_t number) {
  return std::ranges::any_of(state.versions, [number](const version& each) {
    return number == 0 || (each.number == number && each.text.hash.empty());
  });
}

std::vector<past_change> changes_of(const cluster_state& state) {
  std::vector<past_change> changes;
  for (const auto& each : state.versions)
    if (each.progress != progress::undone && each.source != source::undo)
      changes.push_back({each.number, each.who, each.why});
  return changes;
}

} // namespace

service::service(caf::actor_config& config, inputs given)
    : process_base{config, "cluster/config"},
      context_{*this, std::move(given), [this] { step(); }},
      follower_{context_},
      ids_{context_.given().life_id ^ static_cast<std::uint64_t>(base::to_unix_ms(now().wall))} {}

caf::behavior service::behave() {
  step();
  return {
      [this](const config_request& asked) { return on_request(asked); },
      [](const posted_work& work) { work.run(); },
      [this](const drift_changed&) { step(); },
  };
}

caf::result<config_answer> service::on_request(config_request asked) {
  if (arrivals_.size() + requests_.size() >= requests_max)
    return not_done(config_outcome::busy, "too many requests about the configuration wait at this node", "try again");
  const auto waiting =
      std::make_shared<arrival>(arrival{std::move(asked), make_response_promise(), now().steady + catch_up_max});
  arrivals_.push_back(waiting);
  context_.read_revision(
      [waiting](std::optional<consensus::log_index> revision) { waiting->revision = revision.value_or(0); });
  return waiting->promise;
}

void service::serve_arrivals() {
  for (auto& each : std::exchange(arrivals_, {})) {
    const bool has_caught_up = each->revision && context_.log().state_revision() >= *each->revision;
    if (!has_caught_up && now().steady < each->until)
      arrivals_.push_back(std::move(each));
    else if (auto answer = serve(std::move(each->asked), each->promise))
      each->promise.deliver(std::move(*answer));
  }
}

/// The promise of an unanswered request holds this actor, which would never be freed.
void service::on_end(const caf::error&) {
  arrivals_.clear();
  requests_.clear();
}

std::optional<config_answer> service::serve(config_request asked, caf::response_promise promise) {
  auto& wanted = asked.wanted;
  const auto& log = context_.log();
  if (log.is_unreadable())
    return not_done(config_outcome::not_now, "a later release wrote the cluster's configuration",
                    "ask an upgraded node");
  const bool pushes = wanted.what == config_question::plan || wanted.what == config_question::apply;
  if (!pushes && !context_.is_current())
    return not_done(config_outcome::not_now, "this node has not read the cluster's log yet",
                    "cafctl master show says why");
  if (wanted.what == config_question::status) {
    auto members = context_.members();
    for (auto& each : members)
      if (each.name == context_.given().node && each.report) // its latest report may still be on its way to the log
        each.report->differs = follower_.differs();
    return config_answer{config_outcome::done, {}, {}, status_json(log.state(), members)};
  }
  if (wanted.what == config_question::rollback) {
    auto found = find_version(log, wanted.version);
    const bool has_no_text = is_without_document(log.state(), wanted.version);
    if (!found && !has_no_text)
      return found.fault();
    if (auto refused = why_rollback_takes_more(wanted, log.state().versions.back().number, changes_of(log.state())))
      return refused;
    // A change that comes before this one's turn has not been checked.
    wanted.index = wanted.index != 0 ? wanted.index : log.state().versions.back().number;
    wanted.name = fmt::format("version {}", wanted.version);
    wanted.text = has_no_text ? std::string{conf::empty_cluster_text} : std::move(found).value().second;
    wanted.why = wanted.why.empty() ? "rollback to " + wanted.name : wanted.why;
  } else if (!pushes) {
    return answer_query(log, wanted);
  }

  requests_.push_back(std::make_shared<push_request>(
      context_, std::move(wanted), asked.wait, ids_.next() | 1U,
      [promise = std::move(promise)](config_answer answer) mutable { promise.deliver(std::move(answer)); }));
  return std::nullopt;
}

void service::step() {
  context_.follow_log();
  follower_.step();
  serve_arrivals();
  for (const auto& each : requests_)
    each->step(std::ranges::none_of(requests_, &push_request::is_on_trial));
  std::erase_if(requests_, [](const auto& each) { return each->is_done(); });
  if (context_.is_current()) {
    coordinate();
    announce();
  }
  const bool is_busy =
      !arrivals_.empty() || !requests_.empty() || follower_.is_busy() || is_rolling(context_.log().state());
  timer_ = after(is_busy ? base::duration{busy_step} : idle_step, [this] { step(); });
}

/// A former master's write does no harm: it is conditional, and decided by the same rules.
void service::coordinate() {
  const auto& log = context_.log();
  const auto at = now();
  if (log.resume() == 0 || context_.given().master->latest().master != context_.given().node) {
    stage_revision_ = 0;
    return;
  }
  if (std::exchange(stage_revision_, log.state_revision()) != log.state_revision()) {
    stage_since_ = at.steady;
    write_due_ = {};
  }
  if (!is_rolling(log.state()) && removals_due_ <= at.steady) {
    removals_due_ = at.steady + removals_every;
    auto removals = log.removals();
    removals.resize(std::min(removals.size(), removals_max));
    for (auto& each : removals)
      context_.write(std::move(each), [](const auto&) {});
  }
  if (!is_rolling(log.state()) || at.steady < write_due_)
    return;
  const auto members = context_.members();
  if (const auto next = advance(log.state(), {members, at.steady - stage_since_,
                                              context_.given().changed_pool_trouble(), base::to_unix_ms(at.wall)})) {
    write_due_ = at.steady + idle_step;
    context_.write({0, std::string{state_key}, encode(*next), log.state_revision()}, [this](const auto& answer) {
      if (answer.was != consensus::fate::done)
        write_due_ = now().steady + busy_step;
    });
  }
}

/// Each node tells what it sees happen from its start on.
void service::announce() {
  const auto& versions = context_.log().state().versions;
  const auto latest = versions.empty() ? std::pair{std::uint64_t{0}, progress::stable}
                                       : std::pair{versions.back().number, versions.back().progress};
  const auto before = std::exchange(announced_, latest).value_or(latest);
  for (const auto& each : versions) {
    if (each.source == source::undo || std::pair{each.number, each.progress} <= before)
      continue;
    if (each.number > before.first)
      context_.publish(begun_kind, each.why.empty() ? "by " + each.who : fmt::format("by {}: {}", each.who, each.why),
                       each.number);
    if (each.progress != progress::rolling)
      context_.publish(each.progress == progress::undone ? undone_kind : applied_kind, each.failure, each.number);
  }
}

} // namespace cafnode::control::rollout
