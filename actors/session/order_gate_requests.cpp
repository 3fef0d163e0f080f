#include "actors/session/asked_again.hpp"
#include "actors/session/instrument_check.hpp"
#include "actors/session/order_gate.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

// What is asked of the gate, up to where the client has it.
namespace cafnode::session {

caf::response_promise order_gate::refuse(caf::response_promise promise, std::string text) {
  order_outcome refused;
  refused.text = std::move(text);
  promise.deliver(std::move(refused));
  return promise;
}

// -- one after the other, as the budget lets them; cancels first -----------------------------------------------------

/// What waited with us for a thread that was stuck is not wanted any more.
bool order_gate::is_too_old(const order_wish& wish) const {
  const auto asked_ms = std::visit(
      [](const auto& wanted) {
        if constexpr (requires { wanted.asked_ms; })
          return wanted.asked_ms;
        else
          return std::int64_t{0};
      },
      wish.wanted);
  return asked_ms != 0 && base::to_unix_ms(wish.asked.wall) - asked_ms > context_->config.gate.valid_for.count() / 2;
}

caf::response_promise order_gate::on_order(order_wish wish) {
  auto promise = wish.promise;
  if (const auto* wanted = std::get_if<place_order>(&wish.wanted);
      wanted != nullptr && context_->outside.tenure && !name_stray(*wanted))
    return refuse(promise, "the id " + wanted->id +
                               " stands for another order: nothing was sent; take a new id for a new order");
  if (is_again(wish))
    return promise;
  if (is_too_old(wish))
    return refuse(promise, "the request took too long to get here, and nobody waits for it: nothing was sent");
  if (auto wrong = session::why_not(*context_, wish.wanted, wish.asked))
    return refuse(promise, std::move(*wrong));
  if (policy_.in_flight() + line_.size() >= context_->config.gate.in_flight_max)
    return refuse(promise, explain(gate_verdict::too_many_asked));
  if (const auto* wanted = std::get_if<place_order>(&wish.wanted); wanted != nullptr && !wanted->id.empty())
    wish.shown = context_->outside.record->show_waiting(wanted->id);
  line_.push_back(std::move(wish));
  serve_line();
  return promise;
}

/// An order that waits for the budget is taken back before anybody has heard of it, however often it was asked for.
bool order_gate::take_back(const std::string& id, caf::response_promise promise) {
  const auto taken = std::erase_if(line_, [&id](const order_wish& each) {
    const auto* wanted = std::get_if<place_order>(&each.wanted);
    if (wanted == nullptr || id.empty() || wanted->id != id)
      return false;
    refuse(each.promise, "it was cancelled while it waited for the rate budget: nothing was sent");
    return true;
  });
  if (taken == 0)
    return false;
  order_outcome answer;
  answer.outcome = outcome::done;
  answer.id = id;
  answer.text = "it waited for the rate budget, and is not sent any more";
  promise.deliver(std::move(answer));
  return true;
}

caf::response_promise order_gate::on_cancel(order_wish wish) {
  auto promise = wish.promise;
  const auto& name = std::get<cancel_order>(wish.wanted).name;
  if (context_->outside.tenure)
    name_stray({name, {}, {}, {}, {}, {}});
  const auto intent = book().number_of(name);
  const auto one = book().find(intent);
  if (!one && take_back(name, promise))
    return promise;
  if (!one)
    return refuse(promise, "no order of this connection has the id or label " + name);
  if (!orders::may_live(*one) && !orders::wants_again(*one)) { // by a cancel that the disk may not have yet
    order_outcome over;
    over.text = "this order is over";
    once_kept(context_->orders->latest_record(), kept_answer{promise, std::move(over), intent});
    return promise;
  }
  const auto& latest = one->latest();
  if (!allowed_ || latest.is_over() || !latest.is_known()) {
    // Nothing is sent now; it is cancelled once it is found, and not placed again.
    want_no_more(intent);
    const bool is_gone = !orders::may_live(*one);
    auto answer = outcome_of(intent, latest.report.label, is_gone ? outcome::done : outcome::in_doubt);
    answer.text = is_gone ? "the exchange does not have this order now, and will not get it again"
                          : "it is not known yet whether this order lives: it is cancelled as soon as it is found";
    once_kept(context_->orders->latest_record(), kept_answer{promise, std::move(answer), intent});
    attend();
    return promise;
  }
  if (cancels_.size() >= context_->config.gate.in_flight_max)
    return refuse(promise, explain(gate_verdict::too_many_asked));
  cancels_.push_back(std::move(wish));
  serve_line();
  return promise;
}

gate_verdict order_gate::admit(const order_wish& wish, base::time_point at) {
  if (std::holds_alternative<place_order>(wish.wanted) && context_->outside.record->orders_held())
    return gate_verdict::held;
  if (std::holds_alternative<cancel_order>(wish.wanted))
    return policy_.admit_cancel(allowed_, at);
  const auto& tenure = context_->outside.tenure;
  if (!may_decide() || (tenure && !tenure->records->is_synced(tenure->stranger)))
    return gate_verdict::not_master;
  // What was lost comes before what is new.
  const auto lost = care_.due(orders::lane::orders);
  return allowed_ && lost && *lost <= at ? gate_verdict::over_rate : policy_.admit_order(allowed_, at);
}

/// One that came twice may have been sent while it waited.
void order_gate::turn_away(const order_wish& wish, gate_verdict why) const {
  if (!is_again(wish))
    refuse(wish.promise, explain(why));
}

void order_gate::serve_line() {
  while (!cancels_.empty() || !line_.empty()) {
    auto& first = cancels_.empty() ? line_ : cancels_;
    const auto at = now().steady;
    if (waits_until(first.front()) < at)
      return go_on_waiting(at);
    const auto verdict = admit(first.front(), at);
    if (verdict == gate_verdict::over_rate)
      return go_on_waiting(at);
    const auto wish = std::move(first.front());
    first.pop_front();
    if (verdict == gate_verdict::pass)
      std::visit([&](const auto& wanted) { send(wanted, wish); }, wish.wanted);
    else
      turn_away(wish, verdict);
  }
  line_timer_.cancel();
}

void order_gate::go_on_waiting(base::time_point at) {
  auto next = at + (cancels_.empty() ? policy_.order_wait(at) : policy_.cancel_wait(at));
  for (auto* waiting : {&cancels_, &line_}) {
    std::deque<order_wish> still;
    for (auto& wish : std::exchange(*waiting, {})) {
      const auto until = waits_until(wish);
      if (until <= at) {
        turn_away(wish, gate_verdict::over_rate);
        continue;
      }
      next = std::min(next, until);
      still.push_back(std::move(wish));
    }
    *waiting = std::move(still);
  }
  if (cancels_.empty() && line_.empty())
    line_timer_.cancel();
  else
    line_timer_ = after(next - at, [this] { serve_line(); });
}

/// It is sent while it is still what was asked for, prices move, with time left for its way to the exchange, and while
/// somebody waits for what becomes of it.
base::time_point order_gate::waits_until(const order_wish& wish) const {
  const auto patience = std::visit([](const auto& wanted) { return wanted.waits_at_most; }, wish.wanted);
  return wish.asked.steady + std::min<base::duration>({budget_wait_max, patience, context_->config.gate.valid_for / 2});
}

/// Before each order and edit. A cancel needs no lease: whoever has the order next finds it cancelled.
bool order_gate::may_decide() {
  const auto& cell = context_->outside.master.lease;
  if (!cell)
    return true;
  const auto before = now().steady;
  const auto left = cell->left();
  lease_ = {left.epoch, before + left.span};
  return left.epoch != 0;
}

/// By the exchange's clock, which judges it: ours may be wrong.
std::int64_t order_gate::valid_until_ms(const base::moment& asked) const {
  base::duration valid = context_->config.gate.valid_for;
  if (lease_.epoch != 0 && !CAFNODE_MUTANT(valid_beyond_lease))
    valid = std::min(valid, lease_.until + context_->outside.master.way - asked.steady);
  return context_->exchange.ms(asked + valid);
}

// -- on their way -----------------------------------------------------------------------------------------------------

/// Whether this order is there by its id already; then it was answered, whatever stands against new ones now.
bool order_gate::is_again(const order_wish& wish) const {
  const auto* wanted = std::get_if<place_order>(&wish.wanted);
  const auto known =
      wanted == nullptr || wanted->id.empty() ? std::nullopt : book().find(book().number_of_id(wanted->id));
  if (!known)
    return false;
  auto promise = wish.promise;
  promise.deliver(answer_again(*known, *wanted));
  return true;
}

void order_gate::send(const place_order& wanted, const order_wish& wish) {
  orders::command::place what{wanted.id, terms_of(wanted), base::to_unix_ms(wish.asked.wall),
                              valid_until_ms(wish.asked)};
  const bool leaves_ahead = wanted.ahead_until_ms != 0 &&
                            wanted.ahead_until_ms >= context_->exchange.ms(now() + context_->outside.master.way);
  if (leaves_ahead)
    what.valid_until_ms = std::min(what.valid_until_ms, wanted.ahead_until_ms);
  const auto unsent = [&](std::string why) {
    policy_.unsent(now().steady);
    if (!why.empty())
      refuse(wish.promise, std::move(why));
  };
  if (is_again(wish)) // it came while the first one waited in the line
    return unsent({});
  if (auto trouble = context_->orders->records().trouble(); !trouble.empty())
    return unsent("orders cannot be written down: " + trouble + ": nothing was sent");
  orders::applied taken;
  if (auto why = CAFNODE_MAYBE("gate.table_full") ? std::string{"this connection carries as many orders as it may"}
                                                  : context_->orders->place(what, taken, leaves_ahead);
      !why.empty())
    return unsent(std::move(why));
  const auto one = book().live().find(taken.intent);
  auto request = orders::request_of(one->second, one->second.latest());
  if (CAFNODE_MUTANT(no_valid_until))
    request.valid_until_ms = 0;
  command({awaited::what::place, taken.label, taken.intent, wish.promise}, std::move(request), leaves_ahead);
}

void order_gate::send(const edit_order& wanted, const order_wish& wish) {
  const auto intent = book().number_of(wanted.name);
  const auto found = book().live().find(intent);
  const auto* which = found == book().live().end() ? nullptr : &found->second.latest();
  if (which == nullptr || which->standing != orders::standing::open || !which->is_known() || which->edit) {
    policy_.unsent(now().steady);
    refuse(wish.promise, which == nullptr ? "no open order of this connection has the id or label " + wanted.name
                                          : "what this order is now is being found out: nothing was sent; try again "
                                            "once it is known");
    return;
  }
  // The user speaks of the whole, the exchange of what is left to this order.
  const auto before = found->second.filled - which->traded;
  venues::edit_request change;
  change.order_id = which->report.order_id;
  change.amount = wanted.amount.value_or(found->second.amount) - before;
  change.price = wanted.price.value_or(found->second.price);
  change.post_only = found->second.asked.post_only && !CAFNODE_MUTANT(edit_drops_post_only);
  change.reduce_only = found->second.asked.reduce_only;
  change.valid_until_ms = valid_until_ms(wish.asked);
  const auto label = which->report.label;
  apply(orders::command::edit{label, {change.amount, change.price, change.valid_until_ms}});
  command({awaited::what::edit, label, intent, wish.promise}, std::move(change));
}

void order_gate::send(const cancel_order& wanted, const order_wish& wish) {
  const auto intent = book().number_of(wanted.name);
  const auto found = book().live().find(intent);
  const auto* which = found == book().live().end() ? nullptr : &found->second.latest();
  if (which == nullptr || which->is_over() || !which->is_known()) {
    policy_.unsent(now().steady);
    refuse(wish.promise, "this order is over, or not confirmed yet");
    return;
  }
  const auto label = which->report.label;
  auto id = which->report.order_id;
  awaited request{awaited::what::cancel, label, intent, wish.promise};
  request.ended_wish = apply(orders::command::unwanted{intent, {}}).changed;
  request.errand = care_.begin_cancel(intent, found->second.latest());
  command(std::move(request), cancel_by_id{std::move(id)});
}

void order_gate::command(awaited request, std::variant<venues::order_request, venues::edit_request, cancel_by_id> what,
                         bool leaves_ahead) {
  order_command wanted{next_token(), {}, std::holds_alternative<cancel_by_id>(what) ? 0 : lease_.epoch};
  std::visit([&](auto& one) { wanted.what = std::move(one); }, what);
  const bool is_order = std::holds_alternative<venues::order_request>(wanted.what);
  const auto record = context_->orders->latest_record();
  // In a pool this gate may have a successor already. That must know of each edit, and its orders are not this one's to
  // cancel unless a user says so.
  const bool waits = is_order ? !leaves_ahead : context_->outside.tenure && (wanted.epoch != 0 || !request.promise);
  request.record = record;
  awaited_.emplace(wanted.token, std::move(request));
  if (waits) // nobody forgets an order that the exchange may have
    once_kept(record, std::move(wanted));
  else
    process::tell(*this, context_->client, std::move(wanted));
  refresh_counters();
}

/// What waits is refused once the connection is not live any more.
void order_gate::allow(bool allowed) {
  allowed_ = allowed;
  if (allowed)
    hurry_positions();
  sweep();
  serve_line();
  attend();
}

} // namespace cafnode::session
