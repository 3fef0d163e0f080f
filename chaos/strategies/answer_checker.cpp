// What the answers to strategies promise: one order for an ID, and cancels and edits that hold.
#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/strategies/run_evidence.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

namespace {

void check_ids(run_evidence& run) {
  std::map<const strategy_order*, const traced_order*> by_owner;
  for (const auto& [name, order] : run.orders) {
    const auto* other = by_owner.try_emplace(order.owner, &order).first->second;
    if (order.owner == nullptr || other == &order)
      continue;
    const bool is_later = other->attempts.front()->placed_us <= order.attempts.front()->placed_us;
    const auto& [first, second] = is_later ? std::tie(*other, order) : std::tie(order, *other);
    const auto at_us = second.attempts.front()->placed_us;
    run.blame(
        "I1_one_id_two_orders", &second, at_us, first.name + " has this ID too",
        excuse_if(first.may_be_unlisted && first.attempts.front()->over_us < at_us, excuse::unlogged_order_unlisted));
  }
}

void check_cancel(run_evidence& run, const traced_order& order) {
  const auto gone_us = order.owner->gone_us;
  for (const auto* each : order.attempts)
    if (gone_us != never_us && (each->lives() || each->over_us > gone_us))
      run.blame("I3_lives_after_cancel", &order, gone_us, "its strategy was told that it is gone");
  if (order.owner->is_cancel_taken && order.lives())
    run.blame("I3_lives_after_cancel", &order, run.history.rest_us, "its strategy was told that it would be cancelled");
}

/// A request that was still on its way to a node when the edit was made may come after that.
void check_edits(run_evidence& run, const arrival& one) {
  const auto& requests = run.history.requests;
  const auto arrived = requests.find(one.step->price);
  if (arrived == requests.end())
    return;
  const auto& older = arrived->second;
  for (const auto& [price, edit] : requests)
    if (edit.order == older.order && edit.done_us < one.step->at_us && price != arrived->first &&
        (older.edited_amount.is_zero() || older.arrived_us < edit.asked_us))
      run.blame("I3_edit_undone", one.order, one.step->at_us,
                fmt::format("its edit to {} was done at {} ms, and it is back at {}", price.to_string(),
                            edit.done_us / 1000, arrived->first.to_string()));
}

} // namespace

void check_answers(run_evidence& run) {
  check_ids(run);
  for (const auto& [name, order] : run.orders)
    if (order.owner != nullptr)
      check_cancel(run, order);
  for (const auto& each : run.arrivals)
    if (each.order->owner != nullptr)
      check_edits(run, each);
}

} // namespace cafnode::chaos
