#pragma once

#include "actors/pool/plan/lookout.hpp"
#include "actors/pool/state/pool_tables.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/consensus/group/log_status.hpp"

namespace cafnode::pool {

/// What a node knows of itself and of its links, in the words of the pools. Pure.
[[nodiscard]] command::node_report report_of(const cluster::cluster_view& nodes, const consensus::log_status& log,
                                             std::uint32_t cores);
[[nodiscard]] std::vector<linked_node> links_of(const cluster::cluster_view& nodes);

/// Whether this node hears most voters, itself included. True if the log has no voters of the cluster's own.
[[nodiscard]] bool hears_majority(const cluster::cluster_view& nodes, const consensus::log_status& log);

/// Whether the nodes that stay when this one has stopped are too few for a master. Where the log has no voters of the
/// cluster's own, one node is enough.
[[nodiscard]] bool leaves_no_majority(const pool_tables& tables, const cluster::cluster_view& nodes,
                                      const consensus::log_status& log);

} // namespace cafnode::pool
