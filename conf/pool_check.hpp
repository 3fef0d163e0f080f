#pragma once

#include "conf/control_check.hpp"
#include "conf/node_config.hpp"

#include <vector>

namespace cafnode::conf {

/// What the pools of a configuration make of each other, and of the connections beside them.
[[nodiscard]] std::vector<control_fault> check_pools(const node_config& config);

/// The pools that a node was `begun` with run until it ends: what they make of the connections that are `wanted` now.
[[nodiscard]] std::vector<control_fault> check_beside_pools(const node_config& begun, node_config wanted);

} // namespace cafnode::conf
