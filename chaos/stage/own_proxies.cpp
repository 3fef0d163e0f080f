#include "chaos/stage/own_proxies.hpp"

#include "chaos/plan/catalogue.hpp"

#include <algorithm>
#include <cstdlib>

namespace cafnode::chaos {

socks_access proxy_access(std::uint16_t exchange_port) {
  return {"chaos", "sim@proxy:100%", exchange_port};
}

void put_behind_proxies(conf::node_config& node, const std::vector<proxy_status>& proxies) {
  constexpr const char* variable = "CAF_CHAOS_PROXY_PASSWORD";
  const auto access = proxy_access(0);
  for (const auto& each : proxies) {
    auto& proxy = node.egress.proxies.emplace_back();
    proxy.id = each.name;
    proxy.host = proxy.address = each.address;
    proxy.port = each.port;
    proxy.username.literal = access.username;
    proxy.password = {conf::secret_origin::env, variable};
  }
  if (!proxies.empty())
    ::setenv(variable, access.password.c_str(), 1);
}

socks_fault socks_fault_of(const fault_order& order) {
  if (order.type == "lag_proxy")
    return {socks_fault::kind::lag, std::chrono::milliseconds{std::stoll(value_of(order, "ms"))}};
  if (order.type == "late_proxy")
    return {socks_fault::kind::late, parse_span(value_of(order, "cut_after")).value()};
  return {order.type == "stall_proxy" ? socks_fault::kind::stall : socks_fault::kind::kill};
}

std::vector<std::string> proxies_meant(std::string_view target, const std::vector<proxy_status>& proxies,
                                       const std::vector<std::string>& sessions, base::rng& chance) {
  std::vector<std::string> names;
  std::ptrdiff_t most = 0;
  for (const auto& each : proxies) {
    const auto carried = std::ranges::count(sessions, each.address);
    if (target == "active" && each.faults == 0 && carried > most) {
      most = carried;
      names = {each.name};
    }
    if (target.empty() || target == each.name || target == each.address || (target == "random" && each.faults == 0))
      names.push_back(each.name);
  }
  if (target == "random" && !names.empty())
    return {names[static_cast<std::size_t>(chance.between(0, std::ssize(names) - 1))]};
  return names;
}

} // namespace cafnode::chaos
