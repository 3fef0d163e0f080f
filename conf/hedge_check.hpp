#pragma once

#include "conf/control_check.hpp"

namespace cafnode::conf {

/// What the hedge rules of all pools make of each other.
[[nodiscard]] std::vector<control_fault> check_hedges(const node_config& config);

} // namespace cafnode::conf
