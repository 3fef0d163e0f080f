#pragma once

#include "actors/pool/plan/lookout.hpp"

namespace cafnode::pool {

/// How much a node counts for when an account with `connections` is dealt out to `nodes` that could take one: half goes
/// to them equally, so that each has credits at hand when it has to, and half by what they have.
[[nodiscard]] constexpr std::uint32_t parts_for(std::uint32_t own, std::uint32_t connections, std::uint32_t nodes) {
  return own * nodes + connections;
}

/// The grants that bring the shares of all accounts nearer to that. What one node is to give up, another gets only when
/// that has said so, or its lease is over. Pure.
[[nodiscard]] std::vector<command::grant> next_grants(const pool_tables& tables, const lookout& seen);

/// As `next_grants`, for `orders_of(account)`. A node whose requests wait gets what the others leave unused, for as
/// long as it wants more than its share of the account. Those keep the floors of their shares, and `least` where their
/// shares have that much.
[[nodiscard]] std::vector<command::grant> next_order_grants(const pool_tables& tables, const lookout& seen,
                                                            const std::string& account, std::uint32_t least);

/// The name under which an account's limits for cancels are dealt out, where they follow the orders.
[[nodiscard]] std::string cancels_of(std::string_view account);

/// As `next_grants`, for `cancels_of(account)`. While more than `few` orders are open, each node gets the part of them
/// that it would have to cancel. A node that is cancelling gives nothing up.
[[nodiscard]] std::vector<command::grant> next_cancel_grants(const pool_state& state, const lookout& seen,
                                                             const std::string& account, std::size_t few);

/// What a node without a lease may use for cancels, in thousandths of the nodes' limits.
///
/// It cannot tell whether the others are dead, or have taken all of its `share` but the floor. So it goes beyond the
/// floor only by its part of the `headroom` that the account has above the nodes' limits, which `cut_off_max` nodes may
/// claim beside a master. And it stays within its share, since all nodes may be alone at once.
[[nodiscard]] constexpr std::uint32_t lone_share(std::uint32_t share, std::uint32_t headroom,
                                                 std::uint32_t cut_off_max) noexcept {
  return std::min(share, session::floor_of(share) + headroom / std::max(cut_off_max, 1U));
}

} // namespace cafnode::pool
