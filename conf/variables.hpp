#pragma once

#include "conf/loader.hpp"

#include <functional>
#include <string>
#include <vector>

/// The environment variables of a node, beyond the one that each key has.
namespace cafnode::conf {

inline constexpr const char* config_variable = "CAF_NODE_CONFIG"; // as --config
inline constexpr const char* state_variable = "CAF_NODE_STATE";   // as --state

/// The variable of a key of the node: CAF_NODE_LOG_LEVEL for `log.level`, CAF_NODE_REGION for `node.region`.
[[nodiscard]] std::string variable_of(const key& of);

/// What NODE_REGION, NODE_ADDRESS, HEARTBEAT_INTERVAL_MS, HEARTBEAT_TIMEOUT_MS and PROXY_CONFIG_FILE set.
/// `look_up` is std::getenv.
[[nodiscard]] std::vector<override_value> short_variables(const std::function<const char*(const char*)>& look_up);

/// A warning for each variable that begins with CAF_NODE_ and that nothing reads, with the nearest name that is read.
/// `environment` has NAME=VALUE entries; no value gets into a warning.
[[nodiscard]] std::vector<fault> unknown_variables(const std::vector<std::string_view>& environment,
                                                   const node_config& config);

} // namespace cafnode::conf
