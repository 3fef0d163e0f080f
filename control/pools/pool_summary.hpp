#pragma once

#include "actors/pool/plan/loss_bounds.hpp"
#include "actors/pool/pool_board.hpp"
#include "runtime/consensus/group/log_status.hpp"

namespace cafnode::control {

/// How a pool is, in the figures that people know.
struct pool_health {
  std::string_view state; // starting, healthy, degraded, down, removed; unknown where this node is cut off
  std::uint32_t total = 0;
  std::uint32_t healthy = 0;
  std::uint32_t mean_us = 0; // round trips of heartbeats
  std::uint32_t p99_us = 0;  // of the slowest connection
  std::size_t open = 0;
  std::size_t in_doubt = 0;
  bool can_trade = false; // an order and a cancel could be sent through it from this node
};

[[nodiscard]] pool_health health_of(const pool::pool_picture& picture, const pool::pool_row& pool,
                                    base::time_point now);

struct foreseen_loss {
  std::string_view of; // node, region
  std::string name;
  std::optional<pool::loss_bounds> bounds{};
  std::string_view why_not{}; // it does not mend itself
};

/// Of each node and each region that has connections of the pool.
[[nodiscard]] std::vector<foreseen_loss> losses_of(const pool::pool_picture& picture, const pool::pool_spec& pool,
                                                   const consensus::log_status& log);

/// What an operator has to know of it, a sentence each.
[[nodiscard]] std::vector<std::string> troubles_of(const pool::pool_picture& picture, const pool::pool_spec& pool);

/// What may go wrong later, a sentence each: `pool show` has these too, and `status` does not.
[[nodiscard]] std::vector<std::string> warnings_of(const pool::pool_picture& picture, const pool::pool_spec& pool,
                                                   const std::vector<foreseen_loss>& losses);

/// The troubles of all pools in short, for `status`.
[[nodiscard]] std::vector<std::string> pool_troubles(const pool::pool_board& board, base::time_point now);
/// Empty: this node knows all that its pools have done before it came.
[[nodiscard]] std::string why_behind(const pool::pool_board& board);

/// How many connections other nodes have taken over since this one was lost.
[[nodiscard]] std::uint64_t taken_from(const pool::pool_board& board, std::string_view node);

} // namespace cafnode::control
