#include "trading/position_guard.hpp"

#include "actors/risk/account_board.hpp"
#include "actors/risk/flatten_run.hpp"
#include "actors/risk/loss_watch.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"
#include "trading/account_service.hpp"
#include "trading/answer_once.hpp"
#include "trading/state_audit.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

#include <list>

namespace cafnode::trading {

class guard_process;

/// To be done on the guard's thread. It may be empty: the guard looks at everything after each message.
struct guard_work {
  std::function<void(guard_process&)> run;
};

} // namespace cafnode::trading

CAFNODE_LOCAL_MESSAGE(cafnode::trading::guard_work)

namespace cafnode::trading {

namespace {

using flatten_answer = std::shared_ptr<answer_once<flatten_result>>;

constexpr std::chrono::milliseconds flatten_look_every{10};
constexpr std::chrono::milliseconds loss_check_every{250};
constexpr std::chrono::milliseconds guard_request_max{4'000};
constexpr std::chrono::seconds idle_look_every{1};
// After a longer outage a flatten begins anew, as at another node. Otherwise the outage would use up its patience.
constexpr std::chrono::seconds runs_kept_for{2};
constexpr std::size_t flatten_waiters_max = 64;
constexpr std::size_t closing_orders_max = 64; // without an answer

bool has_guard_work(const risk::rule_book& rules) {
  return has_loss_limit(rules) ||
         std::ranges::any_of(rules.flattens(), [](const auto& each) { return !each.second.is_over; });
}

session::place_order request_for(const risk::closing_order& wanted, const std::string& id) {
  session::place_order order;
  order.id = wanted.key.empty() ? id : orders::keyed_id(id, wanted.key);
  order.instrument = wanted.place.second;
  order.side = wanted.side;
  order.amount = wanted.amount;
  order.price = wanted.price;
  order.tif = venues::time_in_force::immediate_or_cancel;
  order.reduce_only = true;
  order.origin.key = wanted.key;
  order.purpose = orders::purpose::flatten;
  order.id_use = session::id_use::first;
  return order;
}

session::order_outcome as_not_begun(session::order_outcome said) {
  if (said.is_answered())
    return said;
  const bool may_begin = said.end == session::request_end::unknown;
  said.text = fmt::format("this node has halted and cancels what it can reach, but {}: {}",
                          may_begin ? "has closed no position yet" : "closes no position",
                          said.text.substr(0, said.text.find("; nothing was changed")));
  said.hint = "protective stops stay; ask a node that has a master, or close the positions at the exchange";
  return said;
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
  struct run {
    risk::flatten_run decisions;
    std::vector<risk::position_left> left{};
    bool is_announced = false;
    base::time_point rests_until{}; // its end is on the way to the rules
  };

  /// Null: it is down.
  [[nodiscard]] caf::actor running() {
    const std::lock_guard lock{mutex};
    return process;
  }

  std::mutex mutex;
  caf::actor process;
  std::map<std::uint64_t, run> runs; // left by the last process: they have the prices that slippage is measured from
  base::time_point left_at{};
};

/// Accepts: guard_work. Sends: requests to the order service and changes of the rules. Stops: when it is asked to.
class guard_process final : public process::process_base {
public:
  guard_process(caf::actor_config& config, std::string label, guard_inputs inputs, std::shared_ptr<guard_state> shared)
      : process_base{config, std::move(label)}, inputs_{std::move(inputs)}, shared_{std::move(shared)} {}

  void begin(const risk::command::flatten& wanted, std::chrono::milliseconds deadline, const flatten_answer& answer) {
    if (waiters_.size() >= flatten_waiters_max)
      return answer->fail(session::request_end::busy, session::refusal_reason::too_many_requests,
                          "too many requests to flatten wait at this node");
    answer->begin();
    const auto known = rules();
    const auto before = known->flattens().find(wanted.scope);
    const auto one = std::make_shared<waiter>(waiter{
        wanted.scope, before == known->flattens().end() ? 0 : before->second.number, now().steady + deadline, answer});
    waiters_.push_back(one);
    write_flatten(inputs_, wanted, deadline, here([one](const session::order_outcome& said) { one->written = said; }));
  }

private:
  struct waiter {
    std::string scope;
    std::uint64_t after = 0; // the number of the scope's flatten before this one
    base::time_point until{};
    flatten_answer answer{};
    std::optional<session::order_outcome> written{};
  };

  using run = guard_state::run;

  struct watched_limit {
    risk::loss_watch decisions;
    base::time_point rests_until{}; // that it is reached is on the way to the rules
  };

  caf::behavior behave() override {
    take_over();
    look();
    return {[this](const guard_work& work) {
      if (work.run)
        work.run(*this);
      look();
    }};
  }

  void take_over() {
    const std::lock_guard lock{shared_->mutex};
    shared_->process = caf::actor{this};
    if (auto runs = std::exchange(shared_->runs, {}); !runs.empty() && now().steady < shared_->left_at + runs_kept_for)
      runs_ = std::move(runs);
  }

  void hand_over(const caf::error& reason) {
    const std::lock_guard lock{shared_->mutex};
    if (shared_->process != this)
      return;
    shared_->process = nullptr;
    shared_->left_at = now().steady;
    if (process::code_of(reason) != process::reason_code::crashed) // they may be what has crashed it
      shared_->runs = runs_;
  }

  void on_end(const caf::error& reason) override {
    hand_over(reason);
    for (const auto& each : std::exchange(waiters_, {})) {
      each->until = now().steady; // so its caller hears how far the flatten is
      answer(*each);
    }
    inputs_ = {};
  }

  /// A completion for any thread, which runs on this process.
  session::on_outcome here(session::on_outcome then) {
    return [self = caf::actor{this}, then = std::move(then)](const session::order_outcome& said) {
      process::tell_anonymous(self, guard_work{[then, said](guard_process&) { then(said); }});
    };
  }

  [[nodiscard]] std::shared_ptr<const risk::rule_book> rules() const { return inputs_.strategies->board()->rules(); }

  void write(risk::command::any what) const {
    inputs_.strategies->change(std::move(what), guard_request_max, [](const session::order_outcome&) {});
  }

  void look() {
    if (now().steady >= limits_due_) {
      limits_due_ = now().steady + loss_check_every;
      inputs_.accounts->keep_books();
      check_limits();
      audit_state();
    }
    advance_runs();
    waiters_.remove_if([this](const auto& each) { return answer(*each); });
    if (!runs_.empty() || !waiters_.empty())
      timer_ = after(flatten_look_every, [this] { look(); });
    else if (has_loss_limit(*rules()) || !limits_.empty())
      timer_ = after(limits_due_ - now().steady, [this] { look(); });
    else
      timer_ = after(idle_look_every, [this] { look(); });
  }

  void audit_state() {
    const auto at = now();
    if (!audit_)
      audit_.emplace(at.steady);
    if (!audit_->is_due(at.steady))
      return;
    if (auto alert = audit_->take(inputs_.accounts->verify(), at.steady); !alert.empty() && inputs_.tell)
      inputs_.tell({0, at, std::string{risk::happened::state_inconsistent}, inputs_.node, std::move(alert), {}, {}});
  }

  void check_limits() {
    auto& board = *inputs_.strategies->board();
    if (!has_loss_limit(*rules())) {
      limits_.clear();
      has_read_limits_ = has_read_limits_ || inputs_.accounts->read(risk::which_orders::none).is_current;
      return board.publish_gaps({});
    }
    const auto held = inputs_.accounts->read(risk::which_orders::none);
    if (!held.is_current) // what was found stands
      return;
    const auto marks = inputs_.accounts->marks();
    const bool is_first_check = !std::exchange(has_read_limits_, true);
    auto before = std::exchange(limits_, {});
    risk::loss_gaps gaps;
    for (const auto& [scope, limits] : held.rules->limits()) {
      if (!limits.loss)
        continue;
      // Also of a limit that is reached: this keeps the prices coming by which a resume is judged.
      const auto lost = loss_of(held, marks, scope, limits.loss->currency);
      if (limits.is_loss_reached)
        continue;
      limits_.insert(before.extract(scope));
      const risk::loss_watch first{now().steady, is_first_check};
      auto& watched = limits_.try_emplace(scope, watched_limit{first}).first->second;
      if (auto gap = check_limit(lost, scope, *limits.loss, watched))
        gaps[scope] = std::move(*gap);
    }
    board.publish_gaps(std::move(gaps));
  }

  [[nodiscard]] risk::day_loss loss_of(const risk::holdings& held, const risk::heard_marks& marks,
                                       const std::string& scope, const std::string& currency) const {
    auto lost = inputs_.accounts->loss_of(held, marks, scope, currency);
    // A ledger that is not read yet may have the other leg of a trade.
    for (const auto& each : held.pools)
      if (!inputs_.is_clustered && !each.is_complete && risk::reaches(scope, each.name)) {
        lost.gap.lacks = "the fills of " + each.name;
        lost.gap.is_whole_scope = true;
        lost.doubt.reset();
      }
    return lost;
  }

  std::optional<risk::loss_gap> check_limit(const risk::day_loss& lost, const std::string& scope,
                                            const risk::loss_limit& limit, watched_limit& watched) {
    const auto at = now();
    auto verdict = watched.decisions.check(lost, limit.amount, at.steady);
    if (verdict.raises_alert && inputs_.tell)
      inputs_.tell({0,
                    at,
                    std::string{risk::happened::loss_unknown},
                    scope,
                    fmt::format("{} lacks {}: the loss limit goes by what is known, and what it cannot value is "
                                "reduce-only",
                                inputs_.node, lost.gap.lacks),
                    {},
                    {}});
    if (verdict.is_reached && at.steady >= watched.rests_until) {
      watched.rests_until = at.steady + 2 * loss_check_every;
      write(risk::command::loss_reached{scope, limit, lost.loss, base::to_unix_ms(at.wall)});
    }
    return std::move(verdict.gap);
  }

  [[nodiscard]] bool is_mine(const risk::flatten_rule& rule) const {
    return !rule.is_over && (!inputs_.is_clustered || rule.node == inputs_.node);
  }

  void advance_runs() {
    auto before = std::exchange(runs_, {});
    if (const auto known = rules();
        std::ranges::none_of(known->flattens(), [this](const auto& each) { return is_mine(each.second); }))
      return;
    const auto held = inputs_.accounts->read(risk::which_orders::all);
    for (const auto& [scope, rule] : held.rules->flattens())
      if (is_mine(rule)) {
        runs_.insert(before.extract(rule.number));
        advance(runs_.try_emplace(rule.number, run{{scope, now().steady}}).first->second, rule, held);
      }
  }

  void advance(run& one, const risk::flatten_rule& rule, const risk::holdings& held) {
    const auto at = now();
    const auto now_ms = base::to_unix_ms(at.wall);
    if (at.steady < one.rests_until)
      return;
    // This dates the halt of a lease's end, and has every node say how far it has read.
    if (!std::exchange(one.is_announced, true))
      write(risk::command::flatten_progress{rule.number, now_ms});
    auto step = one.decisions.next(rule, held, inputs_.accounts->marks().fresh, busy_, at.steady);
    one.left = std::move(step.left);
    for (const auto& each : step.orders)
      if (busy_.size() < closing_orders_max)
        send_order(each, rule.number, fmt::format("flatten-{}-{:x}-{}", rule.number, now_ms, ++orders_sent_));
    for (const auto& [pool, name] : step.cancels)
      inputs_.orders->cancel(pool, {name}, guard_request_max, [](const session::order_outcome&) {});
    for (const auto& account : step.readings)
      pass_reading(one.decisions, account, at);
    if (step.is_over) {
      one.rests_until = at.steady + guard_request_max;
      write(risk::command::flatten_progress{rule.number, now_ms, true, one.left});
    }
  }

  void pass_reading(risk::flatten_run& to, const std::string& account, base::moment at) const {
    auto& board = inputs_.strategies->board()->accounts();
    board.hurry(account);
    const auto report = board.report_of(account, at.steady);
    if (!report || report->at_ms == 0)
      return;
    risk::rule_book::by_name<base::numeric> sizes;
    for (const auto& each : report->positions)
      sizes[each.instrument] += each.size;
    to.stated(account, std::move(sizes),
              at.steady - std::chrono::milliseconds{base::to_unix_ms(at.wall) - report->at_ms});
  }

  void send_order(const risk::closing_order& wanted, std::uint64_t number, const std::string& id) {
    using reason = session::refusal_reason;
    busy_.insert(wanted.place);
    inputs_.orders->place(wanted.place.first, request_for(wanted, id), guard_request_max,
                          here([this, number, place = wanted.place](const session::order_outcome& said) {
                            busy_.erase(place);
                            const bool is_outage = !said.is_answered() || said.outcome == session::outcome::in_doubt ||
                                                   said.reason == reason::not_live ||
                                                   said.reason == reason::over_budget;
                            const auto one = runs_.find(number);
                            if (one == runs_.end())
                              return;
                            if (said.reason == reason::price_out_of_range)
                              one->second.decisions.narrow(place);
                            one->second.decisions.answered(place,
                                                           said.is_done() ? "" : "its order has failed: " + said.text,
                                                           is_outage, now().steady);
                          }));
  }

  /// False: it waits on.
  bool answer(const waiter& one) {
    const auto known = rules();
    const auto found = known->flattens().find(one.scope);
    const bool is_late = now().steady + flatten_look_every >= one.until;
    if (found != known->flattens().end() && found->second.number > one.after) {
      if (!found->second.is_over && !is_late)
        return false;
      one.answer->give(report_of(one.scope, found->second));
    } else if (one.written) {
      one.answer->give(base::failure{
          one.written->is_done() ? session::refusal_of({}, "a resume has ended the flatten: look at the positions")
                                 : as_not_begun(*one.written)});
    } else if (is_late) {
      one.answer->give(base::failure{
          as_not_begun(session::failure_of(session::request_end::unknown, {}, "the log has not answered in time"))});
    } else {
      return false;
    }
    return true;
  }

  [[nodiscard]] flatten_report report_of(const std::string& scope, const risk::flatten_rule& rule) const {
    const auto held = inputs_.accounts->read(risk::which_orders::all);
    flatten_report made{!rule.is_over, rule.left, risk::flatten_warnings(scope, held)};
    if (const auto own = runs_.find(rule.number); made.is_running && own != runs_.end()) {
      made.left = own->second.left;
    } else if (made.is_running) {
      made.left = risk::flatten_run{scope, now().steady}
                      .next(rule, held, inputs_.accounts->marks().fresh, {}, now().steady)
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
  std::list<std::shared_ptr<waiter>> waiters_;
  std::map<std::uint64_t, run> runs_; // by number
  std::set<risk::position_place> busy_;
  std::map<std::string, watched_limit> limits_; // by scope
  base::time_point limits_due_{};
  bool has_read_limits_ = false;
  std::optional<state_audit> audit_;
  std::uint64_t orders_sent_ = 0;
  process::timer timer_;
};

position_guard::position_guard(caf::actor_system& system, guard_inputs inputs)
    : system_{system}, inputs_{std::move(inputs)}, state_{std::make_shared<guard_state>()} {}

caf::actor position_guard::spawn(std::string label) {
  return process::spawn_process<guard_process>(system_, nullptr, std::move(label), inputs_, state_);
}

void position_guard::flatten(risk::command::flatten wanted, std::chrono::milliseconds deadline, on_flattened finish) {
  const auto answer = std::make_shared<answer_once<flatten_result>>(std::move(finish));
  if (const auto to = state_->running())
    return process::tell_anonymous(to, guard_work{[wanted = std::move(wanted), deadline, answer](guard_process& self) {
                                     self.begin(wanted, deadline, answer);
                                   }});
  answer->begin(); // the halt does not wait for a restart, and the next process finds the flatten in the rules
  write_flatten(inputs_, wanted, deadline, [answer](const session::order_outcome& written) {
    if (written.is_done())
      answer->give(
          flatten_report{true, {}, {"this node's position guard is restarting, and then closes the positions"}});
    else
      answer->give(base::failure{as_not_begun(written)});
  });
}

void position_guard::follow() {
  if (has_guard_work(*inputs_.strategies->board()->rules()))
    process::tell_anonymous(state_->running(), guard_work{});
}

} // namespace cafnode::trading
