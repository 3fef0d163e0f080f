#pragma once

#include "apps/node/cluster_part.hpp"
#include "supervisors/child_spec.hpp"

namespace cafnode::node {

/// The service for the cluster's configuration, as a child of the tree `cluster`. All that is given outlives it.
[[nodiscard]] supervision::child_spec rollout_child(const cluster_inputs& inputs, cluster::cluster_log& log,
                                                    std::uint64_t life_id);

/// Lets the control API reach that service.
void add_cluster_config(control::control_actions& actions, caf::actor_system& system);

} // namespace cafnode::node
