#pragma once

#include "actors/orders/ledger.hpp"
#include "actors/orders/stop_rules.hpp"

namespace cafnode::orders {

/// Whether the user of this order, which is over, still takes it for a protective stop. One that was rejected on
/// arrival was answered as refused. One whose partner is filled may have been cancelled without a record.
[[nodiscard]] inline bool has_ended_unasked(const ledger& book, const intent& stop) {
  const bool was_refused =
      stop.attempts.size() == 1 && !stop.has_fired && stop.latest().report.state == venues::order_state::rejected;
  const auto partner = stop.partner.empty() ? nullptr : book.peek(book.number_of_id(stop.partner));
  return stop.asked.is_protective && stop.is_wanted && !was_refused && !(partner && ends_partner(*partner, stop));
}

} // namespace cafnode::orders
