#pragma once

#include "actors/pool/topology/layout_search.hpp"

namespace cafnode::pool {

struct topology_plan {
  std::size_t master = 0;
  voter_set voters;
  std::vector<layout_move> moves; // each finds room once those before it are done
  std::int64_t now_us = 0;        // the mean order latency of all connections
  std::int64_t planned_us = 0;
};

/// A round trip to the exchange, and for each commit one to the master and one from there to a majority of voters.
[[nodiscard]] latency_table order_latencies(const topology_problem& problem, std::size_t master,
                                            const voter_set& voters);

/// The placement with the least order latency that the search finds within the rules; the present one if that gains
/// nothing. The search is bounded by a count of steps, so the same problem has the same plan. Pure.
[[nodiscard]] topology_plan plan_topology(const topology_problem& problem);

} // namespace cafnode::pool
