#pragma once

#include "conf/node_config.hpp"

#include <string>
#include <vector>

namespace cafnode::conf {

/// Equal for two entries that mean the same proxy. No password is in it.
[[nodiscard]] std::string proxy_identity(const proxy_config& proxy);

/// Gives each proxy without an id one such as GROUP-3fa2c1, made from its identity. Where two would be equal, both get
/// a longer one, so the order does not matter.
void generate_proxy_ids(std::vector<proxy_config>& proxies);

} // namespace cafnode::conf
