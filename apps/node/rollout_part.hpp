#pragma once

#include "apps/assembly/cluster_parts.hpp"
#include "apps/node/cluster_part.hpp"

namespace cafnode::node {

/// The files of the service for the cluster's configuration. Also adds its metrics. `inputs` outlives the service.
[[nodiscard]] rollout_parts rollout_parts_of(const cluster_inputs& inputs);

/// Lets the control API reach that service.
void add_cluster_config(control::control_actions& actions, caf::actor_system& system);

/// Has the cluster learn at once whether this node differs from its version. Any thread.
void report_drift(caf::actor_system& system);

} // namespace cafnode::node
