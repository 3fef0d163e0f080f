#pragma once

#include "apps/node/alert_sink.hpp"
#include "apps/node/cluster_part.hpp"
#include "runtime/cluster/master/cluster_log.hpp"

namespace cafnode::node {

/// The node's part in the log of its cluster, with what its state folder has of it. `alerts` outlives it.
[[nodiscard]] base::result<std::unique_ptr<cluster::cluster_log>, control_failure>
open_log_desk(const cluster_inputs& inputs, alert_sink& alerts);

} // namespace cafnode::node
