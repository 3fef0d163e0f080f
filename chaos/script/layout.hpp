#pragma once

#include "chaos/plan/world_plan.hpp"
#include "chaos/script/actor_paths.hpp"
#include "chaos/script/script.hpp"
#include "chaos/stage/stage.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// The name of the stage's program, and of its key.
inline constexpr std::string_view stage_program = "maker";

/// What there is to be named: the nodes, their connections, and the paths of their supervisor trees.
struct layout {
  std::vector<std::string> nodes;
  std::vector<std::string> connections;
  std::vector<std::string> actors;    // by `stable_name`
  bool starts_again = true;           // a node that ended, because the runner or a service manager looks after it
  std::vector<seen_node> cluster{};   // as in a sight
  std::vector<std::string> proxies{}; // that the runner starts
  bool is_running = false;            // it was seen, not planned
  std::vector<seen_node> planned{};   // the nodes of a stage that is not started yet
};

/// "proxy-1", "proxy-2", ...
[[nodiscard]] std::vector<std::string> proxy_names(const script_stage& stage);

/// What a fault on proxies may name: a proxy, "active", "random", or a connection whose proxy is meant.
[[nodiscard]] std::vector<std::string> proxy_targets(const layout& there);

/// What a stage of that size will have, so that a script is checked before anything starts. A run reads the real trees.
[[nodiscard]] layout layout_of(const script_stage& stage);

/// Whether a target means the connection of this name: "c1", "c*", "all".
[[nodiscard]] bool means_connection(std::string_view target, std::string_view name);

/// Whether a check of nodes means how one sees another, "node-1>node-2".
[[nodiscard]] bool means_view(const script_check& what, std::string_view view);

/// What a fault of this kind and target would strike, by name; of actors by path. Empty: nothing.
[[nodiscard]] std::vector<std::string> struck_by(const fault_order& order, const layout& there);

/// Whether it is about a node's role, by that node's own word, and not about how others see it.
[[nodiscard]] bool is_of_role(const script_check& what);

} // namespace cafnode::chaos
