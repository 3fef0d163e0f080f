#pragma once

#include "actors/risk/funding_shares.hpp"

// A reduce-only order opens no position. Where an operator's order seems to have opened one against `outside`, it has
// closed that holding. Pure.
namespace cafnode::risk {

/// Whether the pool's position without a key is the opposite of `outside` in some instrument.
[[nodiscard]] bool may_have_closed_outside(const pool_holdings& pool);

/// The transfers that the rules lack. `fills` are the latest of all pools, oldest first. Only those after `since_ms`
/// and after the last trade by others count: `outside` may have been another before.
[[nodiscard]] std::vector<command::position_moved>
find_operator_closes(const holdings& held, const pool_holdings& pool, const std::vector<pool_fill>& fills,
                     std::int64_t since_ms, const std::function<bool(const orders::told_fill&)>& is_reduce_only);

} // namespace cafnode::risk
