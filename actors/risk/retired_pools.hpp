#pragma once

#include "actors/risk/holdings.hpp"

// Positions belong to their account. When a pool or a connection is renamed or removed, another one of that account
// takes them over, so that limits and flatten still reach them. Pure.

namespace cafnode::risk {

/// Whether it has limits or a halt that no other pool has got yet.
[[nodiscard]] bool has_rules_to_hand_over(const holdings& held, const pool_holdings& retired);

/// One for each retired pool that has a position, a profit or such rules, and whose account has another pool here.
[[nodiscard]] std::vector<command::pool_replaced> find_replaced_pools(const holdings& held, std::int64_t now_ms);

} // namespace cafnode::risk
