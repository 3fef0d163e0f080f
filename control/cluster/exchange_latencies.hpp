#pragma once

#include "actors/session/board.hpp"
#include "runtime/cluster/members/member.hpp"

#include <vector>

namespace cafnode::control {

/// The mean round trip of the heartbeats of this node's live connections, by exchange. One that has none is left out.
[[nodiscard]] std::vector<cluster::exchange_latency> exchange_latencies(const session::board& board);

} // namespace cafnode::control
