#include "actors/pool/pool_offer.hpp"

#include "actors/pool/state/pool_command.hpp"
#include "actors/session/depot.hpp"
#include "actors/session/from_config.hpp"
#include "conf/pool_check.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

/// The identity leaves out the address: each region may have its own way to the exchange.
pool_offer with_id(pool_offer offer, std::string client_id) {
  offer.spec.identity = sum_of(fmt::format("{} {}", conf::word_of(offer.each.exchange->venue), client_id));
  offer.spec.version = 0;
  offer.spec.version = sum_of(written(command::define{offer.spec}));
  offer.client_id = std::move(client_id);
  return offer;
}

base::result<pool_offer, std::string> offer_of(const std::shared_ptr<const conf::exchange_config>& exchange,
                                               const conf::connection_config& entry) {
  const session::wanted_connection each{
      entry.name, {}, "pool", exchange, std::make_shared<const conf::connection_config>(entry)};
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

} // namespace cafnode::pool
