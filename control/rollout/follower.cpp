#include "control/rollout/follower.hpp"

#include "control/rollout/json.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control::rollout {

namespace {

constexpr std::size_t reason_max = 2'000;
constexpr std::chrono::seconds master_awaited{2};
constexpr std::uint32_t doublings_max = 6; // of a second between retries

/// No other node is known, and every seed was tried.
bool is_alone(const cluster::cluster_view& view) {
  return view.rows.size() == 1 &&
         std::ranges::all_of(view.unanswered, [&view](const auto& seed) { return view.unreached.contains(seed); });
}

config_wish local_request(config_question what, std::string who) {
  config_wish wanted;
  wanted.what = what;
  wanted.who = std::move(who);
  wanted.by_owner = true;
  return wanted;
}

std::string reason_of(const config_answer& answer) {
  return shortened(answer.text, reason_max);
}

} // namespace

void follower::step() {
  const auto* target = context_.is_current() ? target_of(context_.log().state(), context_.given().node) : nullptr;
  if (target != nullptr && !is_applying_)
    follow(*target);
  show_readiness(target);
  if (!context_.is_current() || context_.log().is_unreadable())
    return;
  report();
  answer_trials();
}

void follower::follow(const version& target) {
  const auto& given = context_.given();
  const bool has_text = applied_.hash == target.text.hash &&
                        (target.text.hash.empty() || (applied_.node == given.node && applied_.region == given.region));
  if (has_text && (applied_.number == target.number || target.source == source::undo)) {
    report_.running = target.number;
    return;
  }
  const bool is_staged = target.progress == progress::rolling;
  if (report_.failed == target.number && is_staged)
    return;
  if (CAFNODE_MUTANT(config_not_caught_up) && !is_staged)
    return;
  auto text = context_.log().text(target.text);
  if (!text || (tried_ == target.number && context_.now().steady < retry_at_))
    return;
  failures_ = tried_ == target.number ? failures_ : 0;
  tried_ = target.number;
  is_applying_ = true;
  given.status->is_final = false;
  applied_document next{target.number, target.text.hash, std::move(*text),
                        given.node,    given.region,     applied_.own_version};
  if (!applied_.hash.empty())
    return apply(target, std::move(next));
  context_.ask_local({}, [this, target, next](const config_answer& status) mutable {
    next.own_version = local_status_of(status.json).version;
    apply(target, std::move(next));
  });
}

void follower::apply(const version& target, applied_document next) {
  auto wanted = local_request(config_question::apply, target.who);
  wanted.name = fmt::format("cluster version {}", target.number);
  wanted.why = target.why.empty() ? wanted.name : wanted.name + ": " + target.why;
  wanted.limits.force = target.force;
  wanted.limits.catches_up = target.progress != progress::rolling;
  wanted.limits.healthy_within =
      std::chrono::milliseconds{target.progress == progress::rolling ? target.healthy_within_ms : 0};
  if (next.hash.empty() && next.own_version == 0) { // a restored node has no version from before the document
    wanted.text = conf::print_config(context_.given().read_file(), false);
  } else if (next.hash.empty()) {
    wanted.what = config_question::rollback;
    wanted.version = next.own_version;
  } else if (auto text = compose_text(context_.given().read_file(), wanted.name, next)) {
    wanted.text = std::move(text).value();
  } else {
    return on_applied(target, std::move(next), not_done(config_outcome::bad_text, text.fault()));
  }
  context_.given().status->set_document(next); // what the node compares its file with from now on
  context_.ask_local(std::move(wanted),
                     [this, target, next](const config_answer& answer) { on_applied(target, next, answer); });
}

void follower::on_applied(const version& target, applied_document next, const config_answer& answer) {
  const auto& given = context_.given();
  if (answer.outcome == config_outcome::done) {
    applied_ = std::move(next);
    return read_local_status([this] { finish(); });
  }
  is_applying_ = false;
  given.status->set_document(applied_);
  const bool is_busy = answer.outcome == config_outcome::busy; // with a local change: no fault of this version
  retry_at_ = context_.now().steady + std::chrono::seconds{1U << (is_busy ? 0 : std::min(failures_++, doublings_max))};
  report_.failed = is_busy ? report_.failed : target.number;
  report_.reason = reason_of(answer);
  if (report_.running == 0 && applied_.number != target.number)
    report_.running = applied_.number;
  read_local_status([] {});
}

void follower::finish() {
  is_applying_ = false;
  report_ = {.running = applied_.number, .after_restart = report_.after_restart};
  report(); // before the disk is waited for: a restart without the saved document applies it again
  context_.given().save(applied_);
  // Has the node note its file as seen, so that a later SIGHUP or restart keeps a change that is local to it.
  if (!applied_.hash.empty())
    context_.ask_local(local_request(config_question::reread, "caf-node"), [](const config_answer&) {});
}

void follower::read_local_status(std::function<void()> then) {
  context_.ask_local({}, [this, then = std::move(then)](const config_answer& answer) {
    const auto status = local_status_of(answer.json);
    report_.after_restart = status.after_restart;
    context_.given().status->differs = status.differs;
    then();
  });
}

void follower::report() {
  const auto& given = context_.given();
  if (context_.log().state().versions.empty())
    return;
  report_.life_id = given.life_id;
  report_.differs = given.status->differs && !applied_.hash.empty() && !is_applying_;
  const auto bytes = encode(report_);
  is_reported_ = context_.log().bytes(report_key(given.node)) == bytes;
  context_.ensure(report_key(given.node), bytes);
}

/// Once ready, a node stays so: a later version that fails here is no reason to send its clients away.
void follower::show_readiness(const version* target) {
  const auto& given = context_.given();
  const bool is_behind = target != nullptr && report_.running != target->number;
  given.status->in_sync = !is_behind && !(report_.differs && target != nullptr);
  given.status->running = report_.running;
  given.status->is_final = context_.is_current() && !context_.log().is_unreadable() && !is_behind && !is_applying_ &&
                           !is_rolling(context_.log().state());
  if (context_.is_current()) // else it cannot know of a newer version, and the refusal stands
    given.status->set_refusal(is_behind && report_.failed == target->number
                                  ? fmt::format("this node refuses version {} of the cluster's configuration: {}",
                                                target->number, report_.reason)
                                  : std::string{});
  if (is_ready_)
    return;
  if (is_behind)
    return given.status->set_readiness(
        fmt::format("the node has not taken version {} of the cluster's configuration{}{}", target->number,
                    report_.reason.empty() ? "" : ": ", report_.reason));
  is_ready_ = context_.is_current();
  // Nobody can tell a node without a master whether there is a configuration. One that never had any does not wait.
  const bool gives_up = applied_.hash.empty() && given.master->latest().master.empty() &&
                        (is_alone(*given.nodes->latest()) || context_.now().steady - begun_ >= master_awaited);
  given.status->set_readiness(is_ready_ || gives_up ? "" : "the node has not read the cluster's configuration yet");
}

void follower::answer_trials() {
  const auto& node = context_.given().node;
  const auto trials = context_.log().trials();
  std::erase_if(answers_, [&trials](const auto& each) { return !trials.contains(each.first); });
  for (const auto& [requester, wanted] : trials) {
    auto& [id, answer] = answers_[requester];
    if (id == wanted.id && answer) {
      context_.ensure(answer_key(requester, node), encode(*answer));
    } else if (auto text = id == wanted.id ? std::nullopt : context_.log().text(wanted.text)) {
      id = wanted.id;
      answer.reset();
      try_out(requester, wanted, std::move(*text));
    }
  }
}

void follower::try_out(const std::string& requester, const trial& wanted, std::string text) {
  const auto& given = context_.given();
  const auto finish = [this, requester, id = wanted.id,
                       minds_orders = wanted.minds_orders](const config_answer& planned) {
    const auto found = answers_.find(requester);
    if (found == answers_.end() || found->second.first != id)
      return;
    trial_answer answer{id, verdict::nack, reason_of(planned)};
    if (planned.outcome == config_outcome::not_allowed)
      answer.verdict = verdict::needs_owner;
    if (planned.outcome == config_outcome::done) {
      auto plan = summarize_plan(planned.json);
      answer = {id, verdict::ack, {}, std::move(plan.json), plan.changes, context_.given().pool_trouble().empty()};
      if (minds_orders && !plan.obstacle.empty())
        answer = {id, verdict::nack, shortened(plan.obstacle, reason_max) + " (--force overrides this)"};
    }
    found->second.second = answer;
    context_.ensure(answer_key(requester, context_.given().node), encode(answer));
  };
  auto composed = compose_text(given.read_file(), wanted.file, {0, {}, std::move(text), given.node, given.region});
  if (!composed)
    return finish(not_done(config_outcome::bad_text, composed.fault()));
  auto plan = local_request(config_question::plan, wanted.who);
  plan.text = std::move(composed).value();
  plan.name = wanted.file + " with this node's file";
  plan.by_owner = wanted.by_owner;
  context_.ask_local(std::move(plan), finish);
}

} // namespace cafnode::control::rollout
