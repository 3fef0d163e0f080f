#pragma once

#include "chaos/remote/node_snapshot.hpp"
#include "chaos/script/actor_paths.hpp"

#include <string>
#include <vector>

namespace cafnode::chaos {

// Makes one sight of the snapshots of a running cluster; see sight::cluster for the names. Pure.

/// `nodes` begins with the one that the runner talks to. A silent node counts as it last was, unless it is down.
[[nodiscard]] sight cluster_sight(const std::vector<node_snapshot>& nodes);

/// The pools as the first node that answers shows them, or else as the first node last did.
[[nodiscard]] const std::vector<seen_pool>& pools_of(const std::vector<node_snapshot>& nodes);

} // namespace cafnode::chaos
