#pragma once

#include "apps/ctl/commands.hpp"

#include <functional>

namespace cafnode::ctl {

struct actor_answer {
  answer reply;
  std::string node{}; // that has the actor; empty: the node that was asked
};

using actor_request = std::function<answer(const client& node, const std::string& name)>;

/// Sends a request about the actor `name`. If the chosen node does not have it, the trees of all nodes are searched. A
/// pool's actor moves between nodes, so the request follows it. For any other actor the fault names the node.
[[nodiscard]] actor_answer ask_about_actor(const options& chosen, const std::string& name,
                                           const actor_request& request);

/// Where `name` is "NODE:NAME", as in chaos scripts: takes the node off, and returns the options that ask that node.
[[nodiscard]] options at_named_node(options chosen, std::string& name);

} // namespace cafnode::ctl
