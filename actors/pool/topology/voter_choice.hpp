#pragma once

#include "actors/pool/topology/topology_problem.hpp"

namespace cafnode::pool {

/// Until a majority of the voters has answered the master.
[[nodiscard]] std::int64_t quorum_trip_us(const topology_problem& problem, std::size_t master, const voter_set& voters);

/// Whether the cluster's own placement would leave these voters as they are.
[[nodiscard]] bool are_voters_allowed(const topology_problem& problem, const voter_set& voters);

/// As many voters as now, with the shortest quorum trip for this master. Present voters stay unless that costs more
/// than `gain_min_us`. Empty: the rules allow none. Pure.
[[nodiscard]] voter_set choose_voters(const topology_problem& problem, std::size_t master);

} // namespace cafnode::pool
