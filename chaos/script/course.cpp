#include "chaos/script/course.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/script/draw.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>

namespace cafnode::chaos {

namespace {

constexpr std::size_t story_max = 20;
constexpr std::int64_t late_us = 50'000; // what happened is heard of by then

std::int64_t us(std::chrono::microseconds span) {
  return span.count();
}

std::string line_of(const told_event& happened, std::int64_t began_us) {
  return fmt::format("{:9.3f} s  {}  {}  {}", static_cast<double>(happened.at_us - began_us) / 1e6, happened.what.kind,
                     happened.what.subject, happened.what.cause);
}

} // namespace

course::course(const script& played, run_record& record, std::int64_t now_us)
    : script_{&played},
      record_{&record},
      began_us_{now_us},
      gate_{played.steady, run_phase::steady_before, record, now_us},
      guard_{played.guard, record},
      invariants_{played.invariants, record},
      pending_(played.steps.size()),
      faults_{record} {
  for (const auto& step : played.steps)
    steps_.emplace_back(step, record);
  record.phases.push_back({phase_, 0});
}

void course::enter(run_phase next, std::int64_t now_us) {
  record_->phases.back().to_us = now_us - began_us_;
  phase_ = next;
  if (next == run_phase::rest) {
    guard_.close(now_us - began_us_);
    invariants_.close(now_us - began_us_);
    return;
  }
  record_->phases.push_back({next, now_us - began_us_});
}

// -- what comes in ----------------------------------------------------------------------------------------------------

void course::take(const told_event& happened) {
  for (auto& step : steps_)
    step.pass(scene_, happened.at_us - 1, story_);
  scene_.take(happened);
  picker_.take(happened);
  if (sweep_)
    sweep_->take(happened);
  if (happened.what.kind == "node_up")
    faults_.node_is_up(happened.node, happened.at_us - began_us_);
  if (story_.size() >= story_max)
    story_.erase(story_.begin());
  story_.push_back(line_of(happened, began_us_));
  note(*record_,
       {happened.at_us - began_us_, happened.node, happened.what.kind, happened.what.subject, happened.what.cause});
  for (auto& step : steps_)
    step.take(happened, scene_, story_);
  if (phase_ != run_phase::steady_before && happened.at_us >= steps_from_us_) {
    guard_.take(happened);
    invariants_.take(happened);
  }
  see(happened.at_us);
}

void course::take(const sight& seen, std::int64_t at_us) {
  scene_.take(seen, at_us);
  seen_us_ = at_us;
  for (auto& step : steps_)
    step.look(scene_, at_us, story_);
  see(at_us);
  note(*record_, recorded_sample{at_us - began_us_, static_cast<std::int64_t>(seen.orders_in_doubt),
                                 static_cast<std::int64_t>(scene_.count("connections_live")),
                                 static_cast<std::int64_t>(seen.connections.size()),
                                 static_cast<std::int64_t>(std::max(seen.faults, faults_.size()))});
}

void course::heard_until(std::int64_t at_us) {
  heard_until_us_ = at_us;
  for (auto& step : steps_)
    step.pass(scene_, at_us, story_);
}

void course::see(std::int64_t at_us) {
  gate_.see(scene_, at_us);
  if (phase_ == run_phase::steady_before || is_over())
    return;
  if (sweep_)
    sweep_->see(scene_, at_us);
  invariants_.look(scene_, at_us - began_us_, story_);
  guard_.look(scene_, at_us - began_us_, story_);
  if (!guard_.broken().empty())
    give_up("the guard was broken: " + guard_.broken());
}

void course::give_up(const std::string& why) {
  if (given_up_.empty())
    given_up_ = why;
}

// -- what goes on -----------------------------------------------------------------------------------------------------

course_wishes course::cut_short(std::int64_t now_us) {
  give_up("interrupted");
  auto wishes = pass(now_us);
  if (!is_over())
    enter(run_phase::rest, now_us);
  for (auto& check : record_->checks)
    if (check.result == finding::waiting) {
      check.result = finding::skipped;
      check.at_us = now_us - began_us_;
    }
  if (record_->why.empty()) {
    record_->verdict = run_verdict::aborted;
    record_->why = given_up_;
  }
  return wishes;
}

course_wishes course::pass(std::int64_t now_us) {
  course_wishes wishes;
  faults_.pass(now_us);
  if (phase_ == run_phase::steady_before)
    pass_steady(now_us);
  if (phase_ == run_phase::steps)
    pass_steps(now_us, wishes);
  if (phase_ == run_phase::heal) {
    wishes.heal = faults_.under_way();
    if (healing_->decide(faults_, scene_.latest(), seen_us_, now_us)) {
      enter(run_phase::steady_after, now_us);
      gate_ = steady_gate{script_->steady, run_phase::steady_after, *record_, now_us};
      gate_.see(scene_, now_us);
    }
  }
  if (phase_ == run_phase::steady_after && gate_.decide(scene_, now_us, began_us_) != steady_gate::answer::waiting)
    enter(run_phase::rest, now_us);
  return wishes;
}

void course::pass_steady(std::int64_t now_us) {
  const auto decided = gate_.decide(scene_, now_us, began_us_);
  if (decided == steady_gate::answer::met && given_up_.empty()) {
    steps_from_us_ = now_us;
    nodes_ = scene_.latest().nodes.size();
    connections_ = scene_.latest().connections.size();
    invariants_.look(scene_, now_us - began_us_, story_); // what may rise does so from here
    guard_.look(scene_, now_us - began_us_, story_);
    if (script_->sweep)
      sweep_.emplace(*script_, scene_.latest(), *record_, began_us_, now_us);
    return enter(run_phase::steps, now_us);
  }
  if (decided == steady_gate::answer::waiting && given_up_.empty())
    return;
  record_->verdict = run_verdict::not_started;
  record_->why = given_up_.empty() ? "the steady state was not reached: nothing was done" : given_up_;
  for (auto& step : steps_)
    step.close(now_us);
  enter(run_phase::rest, now_us);
}

/// What happened is heard of a moment later; of a node that stands still, when it goes on.
std::int64_t course::known_until(std::int64_t now_us) const {
  const auto usual = heard_until_us_.value_or(now_us - late_us);
  return scene_.silent().empty() ? usual : std::min(usual, scene_.heard_us());
}

void course::pass_steps(std::int64_t now_us, course_wishes& wishes) {
  for (auto& step : steps_)
    step.pass(scene_, known_until(now_us), story_);
  if (now_us - steps_from_us_ > us(script_->timeout))
    give_up("the steps took longer than the timeout");
  if (!given_up_.empty())
    return end_steps(now_us);
  bool is_done = now_us - steps_from_us_ >= us(script_->random.lasts);
  begin_due_steps(now_us, wishes);
  if (sweep_) {
    if (auto fault = sweep_->pass(scene_, picker_, known_until(now_us), now_us, story_))
      wishes.begin.push_back({0, std::move(*fault)});
    is_done = sweep_->is_over();
  }
  ask_due(now_us, wishes);
  for (std::size_t i = 0; i < steps_.size(); ++i) {
    const bool is_over = pending_[i].faults == 0 && steps_[i].is_over(now_us);
    is_done = is_done && is_over;
    if (is_over)
      steps_[i].close(now_us);
  }
  if (is_done && asked_ >= script_->workload.operations.size())
    end_steps(now_us);
}

/// Then the heal: it always comes.
void course::end_steps(std::int64_t now_us) {
  for (auto& step : steps_)
    step.close(now_us);
  if (sweep_)
    sweep_->close(now_us);
  if (!given_up_.empty()) {
    record_->verdict = run_verdict::aborted;
    record_->why = given_up_;
  }
  enter(run_phase::heal, now_us);
  healing_.emplace(script_->heal_within, nodes_, *record_, now_us, began_us_);
}

void course::begin_due_steps(std::int64_t now_us, course_wishes& wishes) {
  for (std::size_t i = 0; i < steps_.size(); ++i)
    if (const auto& at = steps_[i].step().at; at && !steps_[i].has_begun() && now_us >= steps_from_us_ + us(*at))
      begin_step(i, now_us, wishes);
  for (; current_ < steps_.size(); ++current_) {
    if (steps_[current_].step().at)
      continue;
    if (!steps_[current_].has_begun())
      begin_step(current_, now_us, wishes);
    if (pending_[current_].faults > 0 || !steps_[current_].is_over(now_us))
      return;
  }
}

void course::begin_step(std::size_t place, std::int64_t now_us, course_wishes& wishes) {
  auto& step = steps_[place];
  step.begin(now_us, began_us_);
  pending_[place] = {step.step().faults.size(), now_us, {}};
  for (const auto& fault : step.step().faults) {
    wishes.begin.push_back({place, fault.what});
    const auto is_named = [&fault](const seen_actor& actor, const seen_actor*) {
      return means_actor(fault.what.target, actor.path);
    };
    if (const auto* picked = fault.picks_one ? picker_.pick(scene_.latest(), is_named) : nullptr)
      wishes.begin.back().what.target = exact_target(picked->path);
  }
  if (step.step().faults.empty())
    settle(place);
}

void course::begun(std::size_t step, const fault_order& order, const begun_fault& how) {
  if (sweep_) {
    faults_.add(sweep_->step(), order, how, began_us_);
    return sweep_->injected(how.at_us);
  }
  steps_[step].last_until(faults_.add(steps_[step].step().id, order, how, began_us_));
  if (order.type == "kill_node" && heard_until_us_) // a running cluster: its service manager decides how long
    faults_.await_restart();
  auto& left = pending_[step];
  left.held_us = std::max(left.held_us, how.at_us);
  if (--left.faults == 0)
    settle(step);
}

void course::not_begun(std::size_t step, const fault_order& order, const std::string& why, std::int64_t now_us) {
  if (sweep_) {
    faults_.add_trouble(sweep_->step(), order, why, now_us - began_us_);
    return sweep_->refused(why, now_us);
  }
  faults_.add_trouble(steps_[step].step().id, order, why, now_us - began_us_);
  pending_[step].trouble = why;
  pending_[step].held_us = std::max(pending_[step].held_us, now_us);
  // What is drawn may find nothing to strike. What somebody wrote has shown nothing if it did not strike.
  if (script_->random.faults.empty() && steps_[step].step().expects.empty())
    record_->checks.push_back({run_phase::steps,
                               steps_[step].step().id,
                               "strikes",
                               to_text(order) + " strikes",
                               finding::broken,
                               why,
                               now_us - began_us_,
                               now_us - began_us_,
                               std::nullopt,
                               {}});
  if (--pending_[step].faults == 0)
    settle(step);
}

/// All faults of a step are carried out, or could not be.
void course::settle(std::size_t step) {
  if (pending_[step].trouble.empty())
    steps_[step].expect(pending_[step].held_us);
  else
    steps_[step].break_off(pending_[step].trouble, pending_[step].held_us);
}

void course::healed(std::uint64_t fault, std::int64_t now_us, const std::string& trouble) {
  faults_.heal(fault, now_us, trouble);
}

// -- users ------------------------------------------------------------------------------------------------------------

std::optional<user_operation> course::next_operation() const {
  const auto& load = script_->workload;
  if (asked_ < load.operations.size())
    return load.operations[asked_];
  if (load.per_minute == 0 || connections_ == 0)
    return std::nullopt;
  return draw_steady_operation(load, script_->seed, asked_ - load.operations.size(), connections_);
}

void course::ask_due(std::int64_t now_us, course_wishes& wishes) {
  for (auto next = next_operation(); next && steps_from_us_ + us(next->at) <= now_us; next = next_operation())
    wishes.ask.push_back({asked_++, *next});
}

std::int64_t course::due_us() const {
  auto due = std::numeric_limits<std::int64_t>::max();
  if (phase_ != run_phase::steps)
    return due;
  if (const auto next = next_operation())
    due = steps_from_us_ + us(next->at);
  for (const auto& step : steps_)
    if (!step.has_begun() && step.step().at)
      due = std::min(due, steps_from_us_ + us(*step.step().at));
  const bool can_decide = scene_.silent().empty(); // else the next look that is answered is waited for
  if (can_decide && current_ < steps_.size() && steps_[current_].has_begun())
    due = std::min(due, steps_[current_].due_us() + late_us);
  return due;
}

} // namespace cafnode::chaos
