#pragma once

#include "chaos/stage/crowd.hpp"

#include <chrono>
#include <set>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// Those of the orders that were placed under these labels which live: a restored one does so under a new label.
[[nodiscard]] std::vector<shown_order> living_of(const std::set<std::string>& placed, std::vector<shown_order> all);

/// The users go, and their open orders are cancelled, on a node that goes on without them. Gives what stays anyway, a
/// sentence each; empty: nothing does. Waits for `patience`, and a few seconds more for what is under way.
[[nodiscard]] std::vector<std::string> take_leave(crowd& users, const json_caller& node,
                                                  std::chrono::milliseconds patience);

} // namespace cafnode::chaos
