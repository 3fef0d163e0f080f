#pragma once

#include "apps/ctl/commands.hpp"
#include "apps/ctl/restart_steps.hpp"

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
/// Drains and restarts each node in turn. A cluster of an earlier level is upgraded instead, all nodes together.
[[nodiscard]] exit_code roll_nodes(const options& chosen, const roll_request& request);

} // namespace cafnode::ctl
