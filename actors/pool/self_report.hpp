#pragma once

#include "actors/pool/plan/lookout.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/consensus/group/log_status.hpp"

namespace cafnode::pool {

/// What a node knows of itself and of its links, in the words of the pools. Pure.
[[nodiscard]] command::node_report report_of(const cluster::cluster_view& nodes, const consensus::log_status& log,
                                             std::uint32_t cores);
[[nodiscard]] std::vector<linked_node> links_of(const cluster::cluster_view& nodes);

} // namespace cafnode::pool
