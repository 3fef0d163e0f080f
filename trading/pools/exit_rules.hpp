#pragma once

#include "actors/pool/keeper_context.hpp"
#include "actors/session/order_messages.hpp"

// When an exit may be sent a second time although its first try may have reached the exchange. An exchange holds
// reduce-only orders to the account's position, so two that are each for all of it trade no more than one.
namespace cafnode::orders {
class instrument_table;
} // namespace cafnode::orders

namespace cafnode::pool {

/// By how much immediate orders up to that number may have added to the position that this exit would close.
[[nodiscard]] base::numeric unanswered_takers(const orders::ledger& book, const orders::order_terms& exit,
                                              std::uint64_t last_number);

/// How much of the account's position an order on this side could close, by the log.
[[nodiscard]] base::numeric closable_in_account(const pool_state& state, const pool_spec& pool,
                                                const orders::order_terms& terms);

/// Whether this order is reduce-only, and for all that the log has of its account's position and `more`. `table` may
/// be null.
[[nodiscard]] bool closes_account(const pool_state& state, const pool_spec& pool, const orders::order_terms& terms,
                                  const orders::instrument_table* table, base::numeric more);

/// Whether an order of the account rests that could add to the position between the two copies. The second would then
/// close that too.
[[nodiscard]] bool has_entry_near_market(const keeper_context& at, const pool_spec& pool,
                                         const orders::order_terms& exit);

/// Whether this node has heard the account's stream without a gap since that time, and the log has each fill of the
/// pool that it has heard in that instrument.
[[nodiscard]] bool is_position_witnessed(const keeper_context& at, const std::string& pool,
                                         const std::string& instrument, std::int64_t since_ms);

/// For a key's order whose ID the log lacks after the loss of the pool's home: whether it need not wait for the sweep.
[[nodiscard]] bool needs_no_sweep(const keeper_context& at, const pool_spec& pool, const session::place_order& order,
                                  const orders::instrument_table* table);

} // namespace cafnode::pool
