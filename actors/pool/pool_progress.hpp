#pragma once

#include "actors/pool/pool_board.hpp"

#include <string>

namespace cafnode::pool {

/// Why a pool cannot change on this node now; empty: it can.
[[nodiscard]] std::string why_no_live_change(const pool_picture& picture);

/// Why the pool is not yet as `offer` has it, with all connections live and none moving; empty: it is, or the nodes
/// that are up have outvoted that version. Pure.
[[nodiscard]] std::string why_unsettled(const pool_state& state, const pool_spec& offer);

/// `changed`: only those that the node's latest change of configuration can affect.
enum class which_pools : std::uint8_t { all, changed };

/// The same of the pools of this node's configuration, and of those that no node has any more. Also says so if the
/// node has not taken its configuration over yet, or has no master. Any thread.
[[nodiscard]] std::string why_unsettled(const pool_board& board, base::time_point now,
                                        which_pools which = which_pools::all);

} // namespace cafnode::pool
