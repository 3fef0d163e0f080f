#pragma once

#include "actors/risk/rule_book.hpp"

namespace cafnode::orders {
class kept_ledger;
} // namespace cafnode::orders

// What open orders mean for a change of a position. Pure.

namespace cafnode::risk {

/// The ledger of one connection. A node's own connection is its own pool.
struct pool_ledger {
  std::string pool;
  const orders::kept_ledger* ledger = nullptr; // never null
};

/// Of that key, or of all if it is empty. A protective stop that is known to wait does not count.
[[nodiscard]] bool has_orders_that_may_trade(const std::vector<const orders::kept_ledger*>& ledgers,
                                             std::string_view key, std::string_view instrument);

/// Whom the move concerns: those that it names, and those that hold the instrument now. An open order counts, since
/// its fill may be on its way.
[[nodiscard]] std::vector<position_holder> holders_of(const command::position_moved& what, const rule_book& rules,
                                                      const std::vector<pool_ledger>& ledgers);

} // namespace cafnode::risk
