#include "chaos/run/node_text.hpp"

#include "actors/venues/registry.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "conf/venue_profile.hpp"

#include <fmt/format.h>

#include <cstdlib>

namespace cafnode::chaos {

namespace {

std::string variable_name(std::size_t account) {
  return fmt::format("CAF_CHAOS_SECRET_{}", account);
}

conf::auth_config auth_of(const conf::exchange_config& exchange, std::size_t account) {
  constexpr const char* passphrase_variable = "CAF_CHAOS_PASSPHRASE";
  auto auth = exchange.auth;
  if (conf::profile_of(exchange.venue).has_passphrase) {
    ::setenv(passphrase_variable, std::string{simulated_passphrase}.c_str(), 0);
    auth.passphrase = {conf::secret_origin::env, passphrase_variable};
  }
  ::setenv(variable_name(account).c_str(), account_secret(account).c_str(), 0);
  auth.client_id.literal = account_name(account);
  auth.client_secret = {conf::secret_origin::env, variable_name(account)};
  return auth;
}

void use_proxies(const proxy_plan& plan, conf::egress_config& egress, conf::exchange_config& exchange) {
  constexpr std::uint16_t socks_port = 1080;
  const auto whole = [&egress](std::uint32_t share) { return share * 100 / egress.share_percent; };
  exchange.rate.address_connections = whole(plan.share.sockets);
  exchange.rate.address_per_second = whole(plan.share.per_second);
  exchange.rate.address_burst = whole(plan.share.burst);
  egress.check_every = plan.check_every;
  for (const auto& each : plan.proxies) {
    auto& proxy = egress.proxies.emplace_back();
    proxy.id = each.id;
    proxy.host = each.address;
    proxy.port = static_cast<std::uint16_t>(socks_port + egress.proxies.size());
    proxy.role = each.is_backup ? conf::proxy_role::backup : conf::proxy_role::primary;
  }
}

} // namespace

std::string account_name(std::size_t index) {
  return index == 0 ? std::string{"sim-key"} : fmt::format("sim-key-{}", index);
}

std::string account_secret(std::size_t index) {
  return index == 0 ? std::string{"sim-secret"} : fmt::format("sim-secret-{}", index);
}

conf::node_config node_config_of(const world_plan& world, const node_plan& plan) {
  auto exchange = conf::default_exchange(world.venue);
  exchange.name = conf::word_of(world.venue);
  exchange.url.host = "127.0.0.1";
  exchange.url.port = 9443;
  exchange.url.tls = false;
  exchange.rate.matching_per_second = static_cast<std::uint32_t>(world.orders_per_second);
  exchange.orders.query_lag = world.query_lag;
  exchange.orders.by_rest = world.orders_by_rest;
  simulated(world.venue).configure(world, exchange);
  for (const auto& each : plan.connections) {
    conf::connection_config connection;
    connection.name = each.name;
    if (world.exchange_seed % 3 != 0) // otherwise only the logins tell the accounts apart
      connection.account = account_name(each.account);
    connection.auth = auth_of(exchange, each.account);
    connection.own_auth = true;
    connection.channels = each.channels;
    exchange.connections.push_back(std::move(connection));
  }
  conf::node_config config;
  config.name = plan.name;
  config.region = region_names[plan.region];
  if (world.cluster) { // the first node is to be master, and trades only then; what others trade is their own
    config.cluster.preferred = config.cluster.orders_need_lease = plan.name == world.nodes.front().name;
    config.cluster.voters = world.cluster->is_metro
                                ? 3
                                : static_cast<std::uint32_t>(std::min<std::size_t>(7, (world.nodes.size() - 1) | 1U));
    config.cluster.placement = world.cluster->is_metro ? conf::placement::metro : conf::placement::spread;
    config.cluster.metro = world.cluster->is_metro ? region_names.front() : "";
  }
  if (world.pool) { // any node may be master
    config.cluster.preferred = config.cluster.orders_need_lease = false;
    config.cluster.lease = world.pool->master_lease;
    if (world.cluster && world.cluster->is_on_etcd) {
      config.cluster.log = conf::log_backend::etcd;
      config.cluster.etcd.lease = std::max(config.cluster.etcd.lease, world.pool->master_lease);
    }
    exchange.connections.push_back({std::string{pool_name},
                                    account_name(0),
                                    auth_of(exchange, 0),
                                    true,
                                    {},
                                    world.pool->count,
                                    true,
                                    world.pool->rules});
  }
  if (world.proxies)
    use_proxies(*world.proxies, config.egress, exchange);
  else if (venues::find_venue(exchange.name)->address.ban_status != 0)
    config.outgoing_address = "127.0.0.1"; // so that nodes share their bans
  if (!exchange.connections.empty())
    config.exchanges.push_back(std::move(exchange));
  config.exchanges.insert(config.exchanges.end(), world.more_exchanges.begin(), world.more_exchanges.end());
  return config;
}

} // namespace cafnode::chaos
