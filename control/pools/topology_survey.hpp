#pragma once

#include "actors/pool/pool_board.hpp"
#include "actors/pool/topology/topology_problem.hpp"
#include "runtime/base/result.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/consensus/group/log_status.hpp"

namespace cafnode::control {

/// A topology problem, with the names behind its numbers.
struct topology_survey {
  pool::topology_problem problem;
  std::vector<std::string> nodes;
  std::vector<std::string> regions; // by node
  std::vector<std::string> pools;
  std::vector<std::vector<std::vector<std::string>>> movable; // connections by pool and node, the fewest orders last
  std::vector<std::string> notes; // what limits the plan, and what it leaves to the operator
};

/// The fault says what is not known or not at rest: no plan is made from a guess. Pure.
[[nodiscard]] base::result<topology_survey, std::string>
survey_topology(const pool::pool_picture& picture, const consensus::log_status& log, const cluster::cluster_view& view);

} // namespace cafnode::control
