#pragma once

#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/observe/metrics.hpp"

namespace cafnode::control {

/// Makes the metrics of the cluster what the board shows now; before each look at them, since nodes come and go.
void renew_cluster_metrics(observe::registry& to, const cluster::cluster_board& board);
void renew_master_metrics(observe::registry& to, const cluster::master_board& board);

} // namespace cafnode::control
