#pragma once

#include "chaos/script/layout.hpp"
#include "chaos/script/script.hpp"
#include "conf/document.hpp"

#include <set>
#include <string>
#include <vector>

namespace cafnode::chaos {

// What a script may do to nodes that the runner has not started. Pure.

struct remote_terms {
  bool is_one_node = false; // --node: what names no node means the one that the runner talks to
  bool has_exchange = true; // the control API of the simulator is known
  std::vector<std::string> pools{};
};

/// Fits the default steady state to the cluster and, with `is_one_node`, ties targets to the first node.
void adapt_to_remote(script& made, const layout& there, const remote_terms& terms);

/// Notes unknown names, and each fault that cannot be injected through a node's API or would outlive a killed runner.
void check_remote(const script& made, layout there, const remote_terms& terms, conf::fault_sink& sink);

/// The nodes that have to allow chaos: the first, and each that a fault or the workload may reach.
[[nodiscard]] std::set<std::string> nodes_at_risk(const script& made, const layout& there, const remote_terms& terms);

[[nodiscard]] bool has_workload(const script& made) noexcept;

[[nodiscard]] bool needs_simulator(const script& made);

} // namespace cafnode::chaos
