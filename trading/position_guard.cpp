#include "trading/position_guard.hpp"

#include "actors/risk/loss_watch.hpp"
#include "actors/risk/split_watch.hpp"
#include "runtime/observe/event_of.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/system_config.hpp"
#include "runtime/process/tell.hpp"
#include "trading/account_service.hpp"
#include "trading/flatten_request.hpp"
#include "trading/state_audit.hpp"
#include "trading/strategy_service.hpp"
#include "trading/target_runner.hpp"

#include <fmt/format.h>

#include <list>

namespace cafnode::trading {

/// To be done on the guard's thread. It may be empty: the guard looks at everything after each message.
struct guard_work {
  std::function<void()> run;
};

} // namespace cafnode::trading

CAFNODE_LOCAL_MESSAGE(cafnode::trading::guard_work)

namespace cafnode::trading {

namespace {

constexpr std::chrono::milliseconds flatten_look_every{10};
constexpr std::chrono::milliseconds loss_check_every{250};
constexpr auto guard_request_max = target_runner::request_max;
constexpr std::chrono::milliseconds overdue_look_every{100};
constexpr std::chrono::seconds idle_look_every{1};
constexpr std::chrono::seconds others_act_within{1};
constexpr std::size_t flatten_waiters_max = 64;

bool has_guard_work(const risk::rule_book& rules) {
  return has_loss_limit(rules) || !rules.standing_targets().empty();
}

void write_flatten(const guard_inputs& inputs, const risk::command::flatten& wanted, std::chrono::milliseconds deadline,
                   session::on_outcome finish) {
  // The flatten halts too, but only through the log.
  if (inputs.is_clustered)
    inputs.strategies->change(risk::command::halt{wanted.scope, {.reason = wanted.reason, .at_ms = wanted.at_ms}},
                              guard_request_max, [](const session::order_outcome&) {});
  inputs.strategies->change(wanted, std::min(guard_request_max, deadline * 9 / 10), std::move(finish));
}

} // namespace

/// What outlives the guard's process.
struct guard_state {
  /// Null: it is down.
  [[nodiscard]] caf::actor running() {
    const std::lock_guard lock{mutex};
    return process;
  }

  std::mutex mutex;
  caf::actor process;
  target_memory targets;                                // left by the last process
  std::list<std::shared_ptr<flatten_request>> flattens; // that no process has taken yet
};

/// Accepts: guard_work. Sends: requests to the order service and changes of the rules. Stops: when it is asked to.
class guard_process final : public process::process_base {
public:
  guard_process(caf::actor_config& config, std::string label, guard_inputs inputs, std::shared_ptr<guard_state> shared)
      : process_base{config, std::move(label)},
        inputs_{std::move(inputs)},
        shared_{std::move(shared)},
        targets_{inputs_, [this](session::on_outcome then) { return here(std::move(then)); }} {}

private:
  struct waiter {
    std::shared_ptr<flatten_request> request;
    std::optional<session::order_outcome> written{};
  };

  struct watched_limit {
    risk::loss_watch decisions;
    base::time_point rests_until{}; // that it is reached is on the way to the rules
    std::optional<base::time_point> acts_alone_at{};
    std::optional<risk::split_watch> split{}; // while the loss is beyond the limit
  };

  caf::behavior behave() override {
    take_over();
    targets_.recall_unlogged(now());
    look();
    return {[this](const guard_work& work) {
      if (work.run)
        work.run();
      look();
    }};
  }

  void take_over() {
    const std::lock_guard lock{shared_->mutex};
    shared_->process = caf::actor{this};
    targets_.memory() = std::exchange(shared_->targets, {});
  }

  void hand_over(const caf::error& reason) {
    const std::lock_guard lock{shared_->mutex};
    if (shared_->process != this)
      return;
    shared_->process = nullptr;
    if (process::code_of(reason) != process::reason_code::crashed) // they may be what has crashed it
      shared_->targets = targets_.memory();
    else
      shared_->targets.unlogged = targets_.memory().unlogged;
  }

  void on_end(const caf::error& reason) override {
    hand_over(reason);
    for (const auto& each : std::exchange(waiters_, {}))
      answer(each, true); // so its caller hears how far the flatten is
    inputs_ = {};
  }

  /// A completion for any thread, which runs on this process.
  session::on_outcome here(session::on_outcome then) {
    return [self = caf::actor{this}, then = std::move(then)](const session::order_outcome& said) {
      process::tell_anonymous(self, guard_work{[then, said] { then(said); }});
    };
  }

  [[nodiscard]] std::shared_ptr<const risk::rule_book> rules() const { return inputs_.strategies->board()->rules(); }

  void write(risk::command::any what) const {
    inputs_.strategies->change(std::move(what), guard_request_max, [](const session::order_outcome&) {});
  }

  void follow_requests() {
    std::unique_lock lock{shared_->mutex};
    const auto arrived = std::exchange(shared_->flattens, {});
    lock.unlock();
    for (const auto& request : arrived) {
      if (!rules()->is_resumed_after(request->wanted.scope, request->under.read))
        targets_.expect(request->wanted, request->under.after, now());
      waiters_.push_back({request});
    }
    for (auto& each : waiters_) {
      if (each.written)
        continue;
      each.written = each.request->written();
      if (each.written && each.written->is_answered())
        targets_.memory().unlogged.erase(each.request->wanted.scope);
    }
    for (; waiters_.size() > flatten_waiters_max; waiters_.pop_front())
      answer(waiters_.front(), true);
  }

  void look() {
    if (now().steady >= limits_due_) {
      limits_due_ = now().steady + loss_check_every;
      look_at_holdings(*inputs_.accounts->read(risk::which_orders::stops), inputs_.accounts->marks());
      audit_state();
    }
    if (is_fenced()) // it was replaced while it waited for the trading thread
      return;
    follow_requests();
    targets_.advance(now());
    waiters_.remove_if(
        [this](const waiter& each) { return answer(each, now().steady + flatten_look_every >= each.request->until); });
    if (targets_.is_hurried() || !waiters_.empty())
      timer_ = after(flatten_look_every, [this] { look(); });
    else if (targets_.has_targets())
      timer_ = after(overdue_look_every, [this] { look(); });
    else if (has_loss_limit(*rules()) || !limits_.empty() || targets_.memory().exits.has_work())
      timer_ = after(limits_due_ - now().steady, [this] { look(); });
    else
      timer_ = after(idle_look_every, [this] { look(); });
  }

  void look_at_holdings(const risk::holdings& held, const risk::heard_marks& marks) {
    if (is_fenced())
      return;
    inputs_.accounts->keep_books(held, marks);
    check_limits(held, marks);
    inputs_.strategies->board()->note_loss_check(now().steady);
    targets_.watch_exits(held, marks, inputs_.strategies->board()->accounts().dated(now()));
    targets_.memory().alerts.look(inputs_, held, now());
  }

  void audit_state() {
    const auto at = now();
    if (!audit_)
      audit_.emplace(at.steady);
    if (!audit_->is_due(at.steady))
      return;
    if (auto alert = audit_->take(inputs_.accounts->verify(), at.steady); !alert.empty() && inputs_.tell)
      inputs_.tell(observe::event_of(at, risk::happened::state_inconsistent, inputs_.node, std::move(alert)));
  }

  void check_limits(const risk::holdings& held, const risk::heard_marks& marks) {
    auto& board = *inputs_.strategies->board();
    if (!has_loss_limit(*held.rules)) {
      limits_.clear();
      has_read_limits_ = has_read_limits_ || held.is_current;
      return board.publish_gaps({});
    }
    if (!held.is_current) // what was found of missing values stands
      return check_limits_alone(held, marks);
    const bool is_first_check = !std::exchange(has_read_limits_, true);
    auto before = std::exchange(limits_, {});
    risk::loss_gaps gaps;
    // Also of a limit that is reached: this keeps the prices coming by which a resume is judged.
    for (auto& [scope, lost] : inputs_.accounts->limited_losses(held, marks)) {
      const auto& limits = held.rules->limits().at(scope);
      if (limits.is_loss_reached)
        continue;
      note_unread_ledgers(lost, held, scope);
      limits_.insert(before.extract(scope));
      const risk::loss_watch first{now().steady, is_first_check};
      auto& watched = limits_.try_emplace(scope, watched_limit{first}).first->second;
      if (auto gap = check_limit(held, marks, lost, scope, watched))
        gaps[scope] = std::move(*gap);
    }
    for (auto& [scope, gap] : gaps)
      if (gap.has_lasted && risk::key_in(scope).empty())
        for (const auto& [name, key] : held.rules->keys())
          gap.sizes_by_key[name] = risk::sizes_in(held, risk::key_scope(name));
    board.publish_gaps(std::move(gaps));
  }

  /// Nodes that have a master act first, and are heard. If they have none either, this one halts and closes by itself.
  void check_limits_alone(const risk::holdings& held, const risk::heard_marks& marks) {
    const auto at = now();
    for (const auto& [scope, lost] : inputs_.accounts->limited_losses(held, marks)) {
      const auto watched = limits_.find(scope);
      const auto& limit = *held.rules->limits().at(scope).loss;
      if (watched == limits_.end() || watched->second.acts_alone_at == base::time_point::max())
        continue;
      auto& acts_at = watched->second.acts_alone_at;
      const bool is_reached = watched->second.decisions.check(lost, limit.amount, at.steady).is_reached;
      acts_at = is_reached ? acts_at.value_or(at.steady + others_act_within) : std::optional<base::time_point>{};
      if (!acts_at || at.steady < *acts_at)
        continue;
      acts_at = at.steady + others_act_within;
      if (!targets_.may_judge_alone(scope, at))
        continue;
      acts_at = base::time_point::max();
      const auto text = fmt::format("it has lost {} {} today, and its limit is {}; {} reaches no master",
                                    lost.loss.to_string(), limit.currency, limit.amount.to_string(), inputs_.node);
      const auto at_ms = base::to_unix_ms(at.wall);
      write(risk::command::halt{scope, {risk::halt_mode::reduce_only, false, text, at_ms}});
      if (limit.flatten_slippage && held.rules->unconfirmed_past() == nullptr)
        targets_.expect({scope, *limit.flatten_slippage, text, at_ms}, UINT64_MAX, at, true);
      if (inputs_.tell)
        inputs_.tell(observe::event_of(at, risk::happened::loss_limit_reached, scope, text));
    }
  }

  /// A ledger that is not read yet may have the other leg of a trade.
  void note_unread_ledgers(risk::day_loss& lost, const risk::holdings& held, const std::string& scope) const {
    for (const auto& each : held.pools)
      if (!inputs_.is_clustered && !each.is_complete && risk::reaches(scope, each.name)) {
        lost.gap.lacks = "the fills of " + each.name;
        lost.gap.is_whole_scope = true;
        lost.gap.sizes = risk::sizes_in(held, scope);
        lost.doubt.reset();
      }
  }

  std::optional<risk::loss_gap> check_limit(const risk::holdings& held, const risk::heard_marks& marks,
                                            const risk::day_loss& lost, const std::string& scope,
                                            watched_limit& watched) {
    const auto at = now();
    const auto& limit = *held.rules->limits().at(scope).loss;
    watched.acts_alone_at.reset();
    auto verdict = watched.decisions.check(lost, limit.amount, at.steady);
    if (verdict.raises_alert && inputs_.tell)
      inputs_.tell(observe::event_of(
          at, risk::happened::loss_unknown, scope,
          fmt::format("{} lacks {}: the loss limit goes by what is known, and what it cannot value is "
                      "reduce-only",
                      inputs_.node, lost.gap.lacks)));
    watched.split =
        verdict.is_reached ? watched.split.value_or(risk::split_watch{at.steady}) : std::optional<risk::split_watch>{};
    if (watched.split && limit.flatten_slippage) {
      auto& board = inputs_.strategies->board()->accounts();
      const auto awaited = watched.split->awaited(
          held, scope, marks.fresh, std::bind_front(&risk::account_board::latest_positions, &board), at.steady);
      for (const auto& account : awaited)
        inputs_.accounts->hurry(account);
      if (!awaited.empty())
        return risk::loss_gap{.lacks = "the size of a position whose price has jumped",
                              .is_whole_scope = true,
                              .sizes = risk::sizes_in(held, scope)};
    }
    if (verdict.is_reached && at.steady >= watched.rests_until) {
      watched.rests_until = at.steady + 2 * loss_check_every;
      write(risk::command::loss_reached{scope, limit, lost.loss, base::to_unix_ms(at.wall), true});
    }
    return std::move(verdict.gap);
  }

  /// False: it waits on.
  bool answer(const waiter& waiting, bool is_late) {
    auto& request = *waiting.request;
    const auto known = rules();
    const auto found = known->flattens().find(request.wanted.scope);
    if (found != known->flattens().end() && found->second.number > request.under.after) {
      if (!found->second.is_over && !found->second.is_overdue() && !is_late)
        return false;
      request.answer(report_of(request.wanted.scope, found->second));
    } else if (waiting.written && waiting.written->is_done()) {
      request.answer(base::failure{session::refusal_of({}, "a resume has ended the flatten: look at the positions")});
    } else if (waiting.written || is_late) {
      request.answer(base::failure{as_not_begun(waiting.written)});
    } else {
      return false;
    }
    return true;
  }

  [[nodiscard]] flatten_report report_of(const std::string& scope, const risk::flatten_rule& rule) {
    const auto held = targets_.read();
    const auto& runs = targets_.memory().runs;
    flatten_report made{!rule.is_over && !rule.is_overdue(), rule.left, risk::flatten_warnings(scope, held),
                        !rule.is_over};
    if (const auto own = runs.find(rule.number); made.is_running && own != runs.end()) {
      made.left = own->second->left;
    } else if (made.is_running) {
      risk::try_budget unspent;
      made.left = risk::target_run{scope, now().steady}
                      .next(rule, held, inputs_.accounts->marks().fresh, {}, now().steady, unspent)
                      .left;
      for (auto& each : made.left)
        each.why = rule.node + " is closing it";
    }
    for (auto& each : inputs_.accounts->outside_pools(scope))
      made.left.push_back(std::move(each));
    return made;
  }

  guard_inputs inputs_;
  std::shared_ptr<guard_state> shared_;
  target_runner targets_;
  std::list<waiter> waiters_;
  std::map<std::string, watched_limit> limits_; // by scope
  base::time_point limits_due_{};
  bool has_read_limits_ = false;
  std::optional<state_audit> audit_;
  process::timer timer_;
};

position_guard::position_guard(caf::actor_system& system, guard_inputs inputs)
    : system_{system}, inputs_{std::move(inputs)}, state_{std::make_shared<guard_state>()} {
  // The word then expires even if no process ever starts.
  inputs_.strategies->board()->note_loss_check(process::services_of(system).timers().now().steady);
}

caf::actor position_guard::spawn(std::string label) {
  return process::spawn_process<guard_process>(system_, nullptr, std::move(label), inputs_, state_);
}

void position_guard::flatten(risk::command::flatten wanted, std::chrono::milliseconds deadline, on_flattened finish) {
  const auto& board = *inputs_.strategies->board();
  const auto known = board.rules();
  const auto* before = risk::entry_of(known->flattens(), wanted.scope);
  // A node that has not read the log yet cannot tell an old resume from a later one.
  const flatten_request::origin under{.after = before != nullptr ? before->number : 0,
                                      .read = board.stream() ? known->version()
                                                             : std::numeric_limits<std::uint64_t>::max()};
  const auto request = std::make_shared<flatten_request>(
      std::move(wanted), under, process::services_of(system_).timers().now().steady + deadline, std::move(finish));
  request->answer_by_itself_after(system_, deadline + flatten_request::guard_late_after);
  write_flatten(inputs_, request->wanted, deadline, [request, state = state_](const session::order_outcome& said) {
    request->set_written(said);
    if (const auto guard = state->running())
      process::tell_anonymous(guard, guard_work{});
    else
      request->answer_without_guard("this node's position guard is restarting, and then closes the positions");
  });
  const std::lock_guard lock{state_->mutex};
  state_->flattens.push_back(request);
  if (state_->flattens.size() > flatten_waiters_max) // its timer answers it
    state_->flattens.pop_front();
  process::tell_anonymous(state_->process, guard_work{});
}

void position_guard::follow() {
  if (has_guard_work(*inputs_.strategies->board()->rules()))
    process::tell_anonymous(state_->running(), guard_work{});
}

} // namespace cafnode::trading
