#pragma once

#include "control/api_call.hpp"

#include <optional>
#include <string>

// Whether the key or pool that a request names is known to this node.
namespace cafnode::control {

[[nodiscard]] api_fault no_rules_here();
/// A node's own connection counts as a pool, except for a key in a cluster.
[[nodiscard]] std::optional<api_fault> why_no_pool(const node_views& views, const std::string& name, bool is_for_key);
[[nodiscard]] std::optional<api_fault> why_no_scope(const node_views& views, const std::string& scope);

} // namespace cafnode::control
