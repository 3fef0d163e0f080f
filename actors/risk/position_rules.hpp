#pragma once

#include "actors/risk/rule_book.hpp"

namespace cafnode::orders {
class kept_ledger;
class order_records;
} // namespace cafnode::orders

// What open orders mean for a change of a position. Pure.

namespace cafnode::risk {

/// Of that key, or of all if it is empty. A protective stop that is known to wait does not count.
[[nodiscard]] bool has_orders_that_may_trade(const std::vector<const orders::kept_ledger*>& ledgers,
                                             std::string_view key, std::string_view instrument);

/// Whom the move concerns: those that it names, and those that hold the instrument now. An open order counts, since
/// its fill may be on its way.
[[nodiscard]] std::vector<position_holder> holders_of(const command::position_moved& what, const rule_book& rules,
                                                      const orders::order_records& records);

} // namespace cafnode::risk
