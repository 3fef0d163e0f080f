#pragma once

#include "apps/ctl/commands.hpp"

namespace cafnode::ctl {

[[nodiscard]] exit_code show_topology_plan(const options& chosen);

/// Makes a plan and takes its steps one at a time. It stops at the first that fails; each leaves a working cluster.
[[nodiscard]] exit_code apply_topology_plan(const options& chosen);

} // namespace cafnode::ctl
