#include "actors/orders/answer_worth.hpp"

#include <algorithm>

namespace cafnode::orders {

answer_worth worth_of(const question& asked, const venues::orders_listed& answer) {
  answer_worth worth{answer.exchange_ms, answer.unreadable == 0};
  worth.has_orders = !answer.orders.empty();
  if (asked.kind == question_kind::closed_orders) { // whatever their state is called, these do not live
    worth.full_page = answer.has_more ? answer.orders.size() + answer.unreadable : 0;
    for (const auto& each : answer.orders)
      worth.shown_ms = std::max({worth.shown_ms, each.created_ms, each.updated_ms});
    return worth;
  }
  for (const auto& each : answer.orders)
    if ((each.state == venues::order_state::unknown || each.state == venues::order_state::triggered) && !each.is_leg)
      worth.unclear.push_back(each.label.empty() ? each.order_id : each.label);
  return worth;
}

answer_worth worth_of(const venues::fills_listed& answer) {
  return {answer.exchange_ms, answer.unreadable == 0 && !answer.has_more, answer.next_ms()};
}

void add_evidence(evidence& known, const question& asked, const answer_worth& worth, std::int64_t at_ms) {
  using kind = question_kind;
  if (asked.kind == kind::fills_since) // who has to go through them once more begins at the beginning
    known.trades_from_ms = worth.is_whole ? 0 : std::max(known.trades_from_ms, worth.trades_until_ms);
  if (!worth.is_whole)
    return;
  if (asked.kind == kind::by_label || asked.kind == kind::by_id) {
    known.looked_up_ms = at_ms;
    known.denied_ms = worth.has_orders ? 0 : at_ms;
    known.looked_up_after_ms = known.asked_after_ms;
  } else if (asked.kind == kind::fills_of_order) {
    (asked.is_old ? known.old_traded_ms : known.traded_ms) = at_ms;
  } else if (asked.kind == kind::fills_since) {
    known.traded_ms = known.paged_ms = at_ms;
  }
}

} // namespace cafnode::orders
