#pragma once

#include "apps/ctl/views.hpp"

namespace cafnode::ctl {

/// What the control API says of pools, for a person. Pure.
[[nodiscard]] std::string pools_text(const value& pools, const look& how);
[[nodiscard]] std::string pool_text(const value& pool, const look& how);
[[nodiscard]] std::string placement_text(const value& pool, const look& how);
/// Of one node, for each pool.
[[nodiscard]] std::string fitness_text(const value& node, const look& how);
/// For the live view: where the connections of all pools are, and their orders. Empty without pools.
[[nodiscard]] std::string pool_connections_text(const value& pools, const look& how);

} // namespace cafnode::ctl
