#pragma once

#include "actors/pool/plan/venue_terms.hpp"
#include "actors/pool/state/pool_state.hpp"

#include <chrono>

namespace cafnode::pool {

/// How long other nodes leave an unwanted order to an owner that seems well.
inline constexpr std::chrono::seconds cancel_owner_patience{2};
/// After this, a cancel without an answer is sent again through another session.
inline constexpr std::chrono::seconds cancel_answer_patience{3};

/// What the bound of a cancel is computed from.
struct cancel_load {
  std::size_t nodes = 1;
  std::size_t connections = 1; // of the account, in all its pools
  std::size_t open_orders = 0; // likewise
  std::uint32_t headroom = 0;  // as of venue_terms
};

/// The longest time from "unwanted" to "gone" on an account with these limits. It counts only the
/// time in which a node knows that the order is unwanted, and has a logged-in session of the account that the exchange
/// answers. docs/concepts/pools.md has the formula. Pure.
[[nodiscard]] std::chrono::milliseconds cancel_bound(const session::rate_limits& limits, const cancel_load& load);

/// For the orders that the pool's account has now.
[[nodiscard]] std::chrono::milliseconds cancel_bound(const pool_state& state, const pool_spec& pool,
                                                     const venue_terms& terms);

} // namespace cafnode::pool
