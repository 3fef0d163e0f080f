#pragma once

#include "conf/node_config.hpp"

#include <string>

namespace cafnode::conf {

inline constexpr std::string_view proxy_variables_advice =
    "to reach the exchanges through that proxy, list it under egress.proxies";

/// Says that the environment names a proxy which the node does not use. The value may hold a password, and is left out.
/// Empty: it names none, or the node has proxies of its own.
[[nodiscard]] std::string unused_proxy_variables(const node_config& config);

} // namespace cafnode::conf
