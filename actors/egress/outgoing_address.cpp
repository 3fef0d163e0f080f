#include "actors/egress/outgoing_address.hpp"

#include "actors/egress/route.hpp"
#include "actors/venues/registry.hpp"
#include "conf/egress_source.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::egress {

namespace {

budget_id name_at(const conf::endpoint_config& url, const conf::host_override& other, std::string_view address) {
  const auto host =
      fmt::format("{}:{}", other.host.empty() ? url.host : other.host, other.port == 0 ? url.port : other.port);
  return budget_of(budget_scope::address, host, address);
}

void add_names(outgoing_address& to, const conf::endpoint_config& url, std::string_view address) {
  to.names.push_back(name_at(url, {}, address));
  for (const auto& other : url.hosts)
    if (const auto name = name_at(url, other, address); std::ranges::count(to.names, name) == 0)
      to.names.push_back(name);
}

outgoing_address address_at(const conf::exchange_config& exchange, std::string address, std::string proxy,
                            std::uint32_t percent) {
  outgoing_address made{exchange.name, std::move(address), std::move(proxy), rules_of(exchange)};
  const auto& url = exchange.url;
  add_names(made, url, made.address);
  const auto rest = std::ranges::find(url.hosts, "rest", &conf::host_override::name);
  made.dials = made.names.front();
  made.requests = rest == url.hosts.end() ? made.dials : name_at(url, *rest, made.address);
  made.percent = percent;
  return made;
}

/// Nodes that their cluster reaches at one host are on one machine.
std::string own_address(const conf::node_config& node, const std::string& own_name) {
  if (!node.outgoing_address.empty())
    return node.outgoing_address;
  if (node.cluster.identity.empty())
    return own_name;
  const auto& advertised = node.cluster.advertise;
  return "host " + (advertised.empty() ? node.cluster.address : advertised.substr(0, advertised.rfind(':')));
}

} // namespace

const venues::address_rules& rules_of(const conf::exchange_config& exchange) {
  static constexpr venues::address_rules none{};
  const auto* row = venues::find_venue(conf::words_of(exchange.venue).at(static_cast<std::size_t>(exchange.venue)));
  return row != nullptr ? row->address : none;
}

bool has_address_rules(const conf::node_config& config) {
  return std::ranges::any_of(config.exchanges, [](const auto& each) { return has_any(rules_of(each)); });
}

outgoing_address direct_address(const conf::exchange_config& exchange, const conf::node_config& config,
                                const std::string& node) {
  const auto own_name = "node " + node;
  auto made = address_at(exchange, own_address(config, own_name), {}, exchange.rate.use_percent);
  if (made.address != own_name)
    add_names(made, exchange.url, own_name);
  return made;
}

outgoing_address proxy_address(const conf::exchange_config& exchange, const route& through,
                               std::uint32_t share_percent) {
  return address_at(exchange, std::string{conf::outgoing_address(through.proxy->config)}, through.id(), share_percent);
}

} // namespace cafnode::egress
