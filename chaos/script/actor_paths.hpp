#pragma once

#include "chaos/stage/stage.hpp"

#include <string>
#include <string_view>
#include <vector>

// The names of actors in a run. A single node's actor is named by its path, and a cluster's by "NODE:/PATH". Pure.

namespace cafnode::chaos {

/// The path in the node's own tree.
[[nodiscard]] std::string_view local_path(std::string_view actor);

/// Empty for a root.
[[nodiscard]] std::string_view supervisor_of(std::string_view actor);

[[nodiscard]] bool is_at_or_below(std::string_view actor, std::string_view ancestor);

/// Whether it belongs to a pool's connection, and so moves between nodes.
[[nodiscard]] bool is_pooled(std::string_view actor);

/// The name that survives a move: without the node if `is_pooled`.
[[nodiscard]] std::string_view stable_name(std::string_view actor);

/// The target that means this actor and no other.
[[nodiscard]] std::string exact_target(std::string_view actor);

/// A target as a pattern of whole paths: "c1/order_gate" is "**/c1/order_gate", and "NODE:END" is "NODE:/**/END".
/// Nothing and "all" mean all actors.
[[nodiscard]] std::string pattern_of(std::string_view target);

/// Whether a target names this actor, as cafctl would take it.
[[nodiscard]] bool means_actor(std::string_view target, std::string_view actor);

/// Whether a target names this actor, or a supervisor above it.
[[nodiscard]] bool covers_actor(std::string_view target, std::string_view actor);

/// Adds the tree of a cluster's node. If the node is down, its actors are gone and its pool connections are elsewhere.
void add_tree(sight& into, const seen_node& node, const std::vector<seen_actor>& tree, bool is_down);

/// Names the actors in an event of a cluster's node as `add_tree` does. `region` is that node's.
void place_event(told_event& happened, const std::string& region);

} // namespace cafnode::chaos
