#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

/// A user's order ID may look like an exchange's: `1001`, `ETH-7`. In a user's request the user's ID wins
/// (ledger::number_of); in what the exchange sends it never counts. Pure.
namespace cafnode::orders {

class ledger;

/// Whether an ID has no lower-case letter, as the exchange's order IDs have none. False for an empty one.
[[nodiscard]] bool looks_like_exchange_id(std::string_view id) noexcept;

/// The order that is not settled and has this ID at the exchange; 0: none. Looks at each such order.
[[nodiscard]] std::uint64_t live_number_of_exchange_id(const ledger& book, std::string_view order_id);

/// The order that the exchange means by a label or by its own ID; 0: none.
[[nodiscard]] std::uint64_t number_at_exchange(const ledger& book, std::string_view name);

/// Whether a user's name fits several orders: some exchanges count their IDs per instrument.
[[nodiscard]] bool is_ambiguous(const ledger& book, std::string_view name);

/// Adds the numbers of the orders after `last` that have direct labels. `numbers` is sorted, and stays so.
void add_direct_orders(std::vector<std::uint64_t>& numbers, const ledger& book, std::uint64_t last);

} // namespace cafnode::orders
