#pragma once

#include "conf/control_check.hpp"
#include "conf/node_config.hpp"

#include <vector>

namespace cafnode::conf {

/// What a proxy's type needs and refuses. Paths are keys of the entry, and each message is the rest of a sentence that
/// begins with its path.
[[nodiscard]] std::vector<control_fault> check_proxy(const proxy_config& proxy);

/// The same for an entry of `egress.groups`.
[[nodiscard]] std::vector<control_fault> check_proxy_group(const proxy_group_config& group);

} // namespace cafnode::conf
