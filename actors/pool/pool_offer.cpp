#include "actors/pool/pool_offer.hpp"

#include "actors/pool/state/pool_fields.hpp"
#include "actors/session/depot.hpp"
#include "actors/session/from_config.hpp"
#include "conf/fingerprint.hpp"
#include "conf/pool_check.hpp"
#include "conf/venue_profile.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

/// The identity leaves out the address: each region may have its own way to the exchange.
pool_offer with_id(pool_offer offer, std::string client_id) {
  offer.spec.identity = sum_of(fmt::format("{}{} {}", conf::word_of(offer.each.exchange->venue),
                                           conf::market_of(*offer.each.exchange), client_id));
  offer.spec.version = 0;
  offer.spec.version = sum_of(orders::record_of(offer.spec));
  offer.client_id = std::move(client_id);
  return offer;
}

/// Of what its sessions use. The rules of a pool come from the log.
std::uint64_t settings_sum(const conf::exchange_config& exchange, conf::connection_config entry,
                           conf::apply_effect effect) {
  entry.pool = {};
  return conf::joined(conf::joined(sum_of(exchange.name), conf::fingerprint(exchange, effect)),
                      conf::fingerprint(entry, effect));
}

base::result<pool_offer, std::string> offer_of(const std::shared_ptr<const conf::exchange_config>& exchange,
                                               const conf::connection_config& entry) {
  const session::wanted_connection each{entry.name,
                                        {},
                                        "pool",
                                        exchange,
                                        std::make_shared<const conf::connection_config>(entry),
                                        settings_sum(*exchange, entry, conf::apply_effect::restart_child),
                                        settings_sum(*exchange, entry, conf::apply_effect::live)};
  if (auto lacks = session::depot::why_not({{}, {{exchange->name, {}, exchange, {each}}}}))
    return base::failure{std::move(*lacks)};
  auto login = session::with_login(session::machine_config_of(each), entry.auth);
  if (!login)
    return base::failure{login.fault()};
  const auto& venue = session::venue_of(*exchange);
  pool_spec spec{entry.name, exchange->name, exchange->name + "/" + entry.account, entry.count};
  auto client_id = login.value().client_id;
  spec.rules = entry.pool;
  spec.limits = session::rate_limits_of(*exchange);
  spec.query_credits = venue.query_credits;
  spec.setup = venue.make(std::move(login).value())->setup_cost();
  spec.label_bytes_max = static_cast<std::uint32_t>(venue.labels.bytes_max);
  spec.label_signs = venue.labels.signs;
  return with_id({std::move(spec), each}, std::move(client_id));
}

} // namespace

pool_offer with_current_id(pool_offer offer) {
  auto login = session::with_login(session::machine_config_of(offer.each), offer.each.entry->auth);
  return login ? with_id(std::move(offer), std::move(login.value().client_id)) : offer;
}

const pool_offer* find_offer(const std::vector<pool_offer>& offers, std::string_view pool) {
  const auto found = std::ranges::find_if(offers, [pool](const pool_offer& each) { return each.spec.name == pool; });
  return found != offers.end() ? &*found : nullptr;
}

bool has_same_login(const pool_offer& one, const pool_offer& other) {
  const auto login = [](const pool_offer& of) {
    const auto& exchange = *of.each.exchange;
    const auto& url = exchange.url;
    return std::tie(of.each.entry->auth, exchange.venue, url.host, url.port, url.path, url.tls, url.ca_file, url.hosts,
                    exchange.deribit.scope, exchange.bybit.category, exchange.okx.market, exchange.okx.demo,
                    exchange.cancel_on_disconnect);
  };
  return login(one) == login(other);
}

std::vector<pool_offer> with_ids_of(std::vector<pool_offer> offers, const std::vector<pool_offer>& running) {
  for (auto& each : offers)
    if (const auto* known = find_offer(running, each.spec.name); known != nullptr && has_same_login(each, *known))
      each = with_id(std::move(each), known->client_id);
  return offers;
}

base::result<std::vector<pool_offer>, std::string> offers_of(const conf::node_config& config) {
  std::vector<pool_offer> all;
  for (const auto& exchange : config.exchanges) {
    const auto shared = std::make_shared<conf::exchange_config>(exchange);
    shared->connections.clear();
    for (const auto& entry : exchange.connections) {
      if (!entry.is_pool)
        continue;
      auto one = offer_of(shared, entry);
      if (!one)
        return base::failure{one.fault()};
      all.push_back(std::move(one).value());
    }
  }
  if (const auto faults = all.empty() ? std::vector<conf::control_fault>{} : check_pools(with_client_ids(config));
      !faults.empty())
    return base::failure{faults.front().message + "; " + faults.front().hint};
  return all;
}

venue_terms venue_terms_of(const pool_offer& offer) {
  const auto& exchange = *offer.each.exchange;
  const auto& venue = session::venue_of(exchange);
  return {session::proof_rules_of(exchange).lag_max_ms,
          venue.takeover,
          !venue.orders.end_with_connection,
          session::endpoint_budget::per_kilosecond(offer.spec.limits.rules, venues::endpoint_place),
          venue.orders.has_cancel_timer && exchange.cancel_on_disconnect ? exchange.cancel_after
                                                                         : std::chrono::milliseconds{},
          venue.orders.list_gap,
          venue.proof.cancels_absent,
          offer.spec.limits.rules,
          1000 * (100 - exchange.rate.use_percent) / exchange.rate.use_percent,
          venue.proof.needs_marker,
          venue.orders.wide_lists};
}

} // namespace cafnode::pool
