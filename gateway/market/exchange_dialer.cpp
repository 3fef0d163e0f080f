#include "gateway/market/exchange_dialer.hpp"

#include "actors/egress/board.hpp"
#include "actors/session/from_config.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/net/tls_source.hpp"

namespace cafnode::gateway {

namespace {

std::shared_ptr<net::tls_source> trust_of(const conf::exchange_config& exchange) {
  return exchange.url.tls ? std::make_shared<net::tls_source>(net::tls_client_options{exchange.url.ca_file, true})
                          : nullptr;
}

} // namespace

exchange_dialer::exchange_dialer(const event_loop& loop, source_spec spec, std::function<void()> on_input)
    : loop_{loop},
      spec_{std::move(spec)},
      on_input_{std::move(on_input)},
      chance_{static_cast<std::uint64_t>(loop.now().time_since_epoch().count())},
      trust_{trust_of(*spec_.exchange)} {}

exchange_dialer::dialed exchange_dialer::dial(std::vector<std::string> channels, std::shared_ptr<egress::way> way) {
  using kind = connection_failure::kind;
  const auto& exchange = *spec_.exchange;
  auto config = session::with_login(machine_config_for(std::move(channels)), spec_.auth);
  if (!config)
    return base::failure{connection_failure{config.fault(), refused_pause}};
  auto login = spec_.has_login() ? config.value().client_id : std::string{};
  recorders_.prepare(spec_.record, session::venue_of(exchange).name, spec_.name, config.value());
  auto machine = session::venue_of(exchange).make(std::move(config).value());
  if (!can_pay(machine->setup_cost()))
    return base::failure{connection_failure{"its login waits for the account's credits", {}, kind::no_credits}};
  if (auto wanted = group(); !way && !wanted.empty()) {
    auto found = spec_.proxies->acquire({spec_.name, exchange.name, std::move(wanted), std::move(login),
                                         spec_.rotates ? egress::purpose::market_data : egress::purpose::other});
    if (!found)
      return base::failure{
          connection_failure{"it waits for a proxy: " + found.fault().why, found.fault().retry_in, kind::no_proxy}};
    way = std::move(found).value();
  }
  exchange_route route{loop_, spec_, std::move(way), trust_};
  if (const auto hindered = route.hindrance())
    return base::failure{connection_failure{hindered->why, hindered->retry_in, kind::no_proxy}};
  return std::make_unique<exchange_connection>(loop_, spec_, std::move(machine), std::move(route), on_input_,
                                               recorders_.take());
}

bool exchange_dialer::follow(const std::shared_ptr<const conf::exchange_config>& exchange,
                             const conf::connection_config* entry) {
  const auto address = [](const conf::endpoint_config& url) {
    return std::tie(url.host, url.port, url.path, url.tls, url.ca_file, url.hosts);
  };
  const bool borrows_key = spec_.has_login() && entry != nullptr;
  const bool is_same =
      address(exchange->url) == address(spec_.exchange->url) && exchange->venue == spec_.exchange->venue &&
      conf::market_of(*exchange) == conf::market_of(*spec_.exchange) && (!borrows_key || entry->auth == spec_.auth);
  spec_.exchange = exchange;
  if (borrows_key) {
    spec_.entry_egress = entry->egress;
    spec_.record = spec_.is_raw ? std::string{} : entry->record; // market data would fill it
  }
  if (is_same)
    return false;
  if (borrows_key)
    spec_.auth = entry->auth;
  trust_ = trust_of(*exchange);
  return true;
}

bool exchange_dialer::is_in_group(const exchange_connection& connection) const {
  return connection.way() ? connection.way()->group() == group() : group().empty();
}

std::string exchange_dialer::group() const {
  return spec_.proxies ? spec_.proxies->group_of(spec_.exchange->egress, spec_.entry_egress) : std::string{};
}

venues::machine_config exchange_dialer::machine_config_for(std::vector<std::string> channels) {
  const auto& exchange = *spec_.exchange;
  venues::machine_config config;
  config.auth = !spec_.has_login()                                         ? venues::auth_method::none
                : spec_.auth.method == conf::auth_method::client_signature ? venues::auth_method::client_signature
                                                                           : venues::auth_method::client_credentials;
  config.heartbeat_interval = std::chrono::duration_cast<std::chrono::seconds>(exchange.heartbeat.interval);
  config.cancel_on_disconnect = exchange.cancel_on_disconnect; // as the connections with orders, whose key it has
  config.channels = std::move(channels);
  config.query_deadline = exchange_connection::query_deadline;
  config.nonce_seed = chance_.next();
  config.own = session::venue_settings_of(exchange);
  config.follows_orders = false;
  return config;
}

/// Only asks: the connection is charged for what it really sends.
bool exchange_dialer::can_pay(const venues::credits& cost) const {
  const auto now = loop_.now();
  session::spender spending{spec_.budget};
  const bool is_enough =
      (cost.other == 0 ||
       (is_urgent_ ? spending.query_wait(cost.other, now) <= base::duration{} : spending.can_spare(cost.other, now))) &&
      (cost.subscribe == 0 || spending.ask_turn(session::standing::fresh, {0, 0, cost.subscribe}, now).granted);
  spending.forget_ask(now);
  spending.ended(now);
  return is_enough;
}

} // namespace cafnode::gateway
