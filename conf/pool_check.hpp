#pragma once

#include "conf/control_check.hpp"
#include "conf/node_config.hpp"

#include <vector>

namespace cafnode::conf {

/// What the pools of a configuration make of each other, and of the connections beside them.
[[nodiscard]] std::vector<control_fault> check_pools(const node_config& config);

/// With the client ids that variables and files hold now, as far as they can be read: two references may lead to one.
[[nodiscard]] node_config with_client_ids(node_config config);

/// http or https, a host and perhaps a port, and no user.
[[nodiscard]] bool is_plain_url(std::string_view url);

/// While the pools that a node was `begun` with go on running: what they make of the connections that are `wanted` now.
/// Reads the client ids.
[[nodiscard]] std::vector<control_fault> check_beside_pools(const node_config& begun, node_config wanted);

} // namespace cafnode::conf
