#pragma once

#include "apps/node/alert_sink.hpp"
#include "apps/node/cluster_part.hpp"
#include "supervisors/child_spec.hpp"

namespace cafnode::cluster {
class cluster_log;
}

namespace cafnode::node {

/// The node's part in the pools of its cluster, as a child of the tree `cluster`. All that is given outlives its
/// processes. The fault says which secret is missing.
[[nodiscard]] base::result<supervision::child_spec, std::string>
pools_of(const cluster_inputs& inputs, process::home& where, cluster::cluster_log& log, alert_sink& alerts);

} // namespace cafnode::node
