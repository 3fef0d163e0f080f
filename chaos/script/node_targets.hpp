#pragma once

#include "chaos/stage/stage.hpp"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

// How a script names the nodes of a running cluster: by name, region, `master`, `hedge`, `home` or `all`.

/// Where the actors of pool connections are in a node's tree.
inline constexpr std::string_view sessions_path = "cluster/pools/sessions";

/// "singapore-1:alpha/order_gate" in its two parts.
struct placed_target {
  std::string_view nodes; // empty: on any node
  std::string_view rest;
};

[[nodiscard]] placed_target split_target(std::string_view target);

/// The nodes that `selector` means now, by their roles. A node's name wins over a role or a region.
[[nodiscard]] std::vector<std::string> nodes_meant(std::string_view selector, const std::vector<seen_node>& cluster);

/// The nodes that it may mean during a run: any node can get a role.
[[nodiscard]] std::vector<std::string> nodes_possibly_meant(std::string_view selector,
                                                            const std::vector<seen_node>& cluster);

/// For each node, the nodes that a partition separates it from.
using partition = std::map<std::string, std::set<std::string>>;

/// "A+B" separates A from B, and "A" from all others; each side is a selector. Empty: it separates nobody.
[[nodiscard]] partition partition_of(std::string_view target, const std::vector<seen_node>& cluster, bool is_now);

} // namespace cafnode::chaos
