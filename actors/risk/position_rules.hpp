#pragma once

#include "actors/risk/rule_book.hpp"

namespace cafnode::orders {
class kept_ledger;
class order_stream;
} // namespace cafnode::orders

namespace cafnode::risk {

// Where the rules meet the ledgers: a position is what its fills add up to, and its correction.

/// The ledger of one connection. A node's own connection is its own pool.
struct pool_ledger {
  std::string pool;
  const orders::kept_ledger* ledger = nullptr; // never null
};

/// Whether the command is about a position, so that `add_holdings` has something to add.
[[nodiscard]] bool needs_holdings(const command::any& what) noexcept;

/// Gives a command about a position what the ledgers hold now, right before the rules take it.
void add_holdings(command::any& what, const rule_book& rules, const std::vector<pool_ledger>& ledgers);

/// The rules have taken this command with that result: the positions that it has changed change in the stream too.
void follow_position(orders::order_stream& stream, const rule_book& rules, const command::any& what,
                     const rule_result& result);

/// For a stream whose positions come from the ledgers alone.
void add_corrections(orders::order_stream& stream, const rule_book& rules);

} // namespace cafnode::risk
