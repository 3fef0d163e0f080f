#pragma once

#include "apps/ctl/views.hpp"

namespace cafnode::ctl {

/// What the control API says of pools, for a person. Pure.
[[nodiscard]] std::string pools_text(received<api::pool_list> pools, const look& how);
[[nodiscard]] std::string pool_text(received<api::pool> pool, const look& how);
[[nodiscard]] std::string placement_text(received<api::pool> pool, const look& how);
/// `node` has "fitness": the node's entry in each pool, with that pool's name as "pool".
[[nodiscard]] std::string fitness_text(const value& node, const look& how);
/// For the live view: where the connections of all pools are, and their orders. Empty without pools.
[[nodiscard]] std::string pool_connections_text(received<api::pool_list> pools, const look& how);

} // namespace cafnode::ctl
