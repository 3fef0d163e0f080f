#pragma once

#include "runtime/faults/fault_kind.hpp"

namespace cafnode::node {

/// The faults that strike this process as a whole: disk_full, disk_slow, freeze_node, kill_node, lose_names,
/// net_cut, step_clock, stop_node.
[[nodiscard]] faults::fault_kinds node_faults();

} // namespace cafnode::node
