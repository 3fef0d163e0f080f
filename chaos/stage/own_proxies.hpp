#pragma once

#include "chaos/plan/fault_order.hpp"
#include "chaos/script/script.hpp"
#include "chaos/shim/proxy_shim.hpp"
#include "conf/node_config.hpp"
#include "runtime/base/rng.hpp"

#include <memory>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// The login that the proxies of a stage ask for, and the exchange that they lead to.
[[nodiscard]] socks_access proxy_access(std::uint16_t exchange_port);

/// Sends all connections of a node through these proxies. The password goes into this process's environment.
void put_behind_proxies(conf::node_config& node, const std::vector<proxy_status>& proxies);

/// `order` is aimed at proxies.
[[nodiscard]] socks_fault socks_fault_of(const fault_order& order);

/// The names of the proxies that a target means now; empty: none. `sessions` has the outgoing address of each session
/// that the exchange lists. "active" is the proxy with most of them, and like "random" never one that has a fault.
[[nodiscard]] std::vector<std::string> proxies_meant(std::string_view target, const std::vector<proxy_status>& proxies,
                                                     const std::vector<std::string>& sessions, base::rng& chance);

} // namespace cafnode::chaos
