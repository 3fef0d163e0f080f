#pragma once

#include "apps/ctl/commands.hpp"

namespace cafnode::ctl {

[[nodiscard]] exit_code list_pools(const options& chosen);
// Without a name, of each pool.
[[nodiscard]] exit_code show_pool(const options& chosen, const std::string& name);
[[nodiscard]] exit_code explain_pool(const options& chosen, const std::string& name);

[[nodiscard]] exit_code show_fitness(const options& chosen, const std::string& node);
/// Without a node, to the fittest.
[[nodiscard]] exit_code move_connection(const options& chosen, const std::string& name, const std::string& node,
                                        bool by_force);
/// Without a name, the key of each pool.
[[nodiscard]] exit_code rotate_keys(const options& chosen, const std::string& name, bool by_force);
/// Drains each node in turn, has the shell run `command` with its name for {node}, and waits until it is back.
/// Each of these steps may take `step_max`.
[[nodiscard]] exit_code roll_nodes(const options& chosen, const std::string& command, bool by_force,
                                   std::chrono::milliseconds step_max);

} // namespace cafnode::ctl
