#pragma once

#include "control/node_views.hpp"
#include "runtime/observe/metrics.hpp"

namespace cafnode::control {

/// Before each rendering, on a node of a cluster.
void renew_pool_metrics(observe::registry& to, const node_views& views);

} // namespace cafnode::control
