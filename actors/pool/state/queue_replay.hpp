#pragma once

#include "actors/pool/state/pool_state.hpp"
#include "runtime/consensus/log/value_table.hpp"

namespace cafnode::pool {

struct replayed_queue {
  pool_state state;
  bool has_unreadable_entry = false; // it was set aside, as on every node
};

/// Reads the pools' queue among the values of a log, as a node does when it starts. It goes on from `start`. None:
/// it has a gap, a later release wrote it, or it has not been converted. Pure.
[[nodiscard]] std::optional<replayed_queue> replay_queue(std::vector<consensus::shared_value> values,
                                                         pool_state start = {});

} // namespace cafnode::pool
