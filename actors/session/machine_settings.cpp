#include "actors/session/machine_settings.hpp"

#include "conf/secret_source.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/base/invariant.hpp"

#include <algorithm>
#include <array>

namespace cafnode::session {

namespace {

venues::auth_method auth_of(conf::auth_method method) {
  switch (method) {
  case conf::auth_method::client_credentials:
    return venues::auth_method::client_credentials;
  case conf::auth_method::client_signature:
    return venues::auth_method::client_signature;
  case conf::auth_method::none:
    return venues::auth_method::none;
  }
  return venues::auth_method::none;
}

net::dial_options dial_to(const conf::host_override& configured, const std::string& host, std::uint16_t port) {
  net::dial_options dial;
  dial.host = host.empty() ? configured.host : host;
  dial.port = port == 0 ? configured.port : port;
  return dial;
}

venues::bybit_category category_of(conf::bybit_category category) {
  switch (category) {
  case conf::bybit_category::linear:
    return venues::bybit_category::linear;
  case conf::bybit_category::inverse:
    return venues::bybit_category::inverse;
  case conf::bybit_category::spot:
    return venues::bybit_category::spot;
  }
  return venues::bybit_category::linear;
}

venues::okx_settings okx_settings_of(const conf::okx_config& okx) {
  // In the order of the configuration's words.
  constexpr std::array markets{venues::okx_market::swap, venues::okx_market::futures, venues::okx_market::spot};
  constexpr std::array modes{venues::okx_trade_mode::cross, venues::okx_trade_mode::isolated,
                             venues::okx_trade_mode::cash};
  auto quote_currency = okx.quote_currency;
  for (auto& letter : quote_currency)
    letter = letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A') : letter;
  return {markets.at(static_cast<std::size_t>(okx.market)), modes.at(static_cast<std::size_t>(okx.trade_mode)),
          okx.demo, quote_currency};
}

} // namespace

const venues::venue& venue_of(const conf::exchange_config& exchange) {
  const auto* known = venues::find_venue(conf::words_of(exchange.venue).at(static_cast<std::size_t>(exchange.venue)));
  CAFNODE_INVARIANT(known != nullptr, "a configuration may name an exchange that is not in the registry");
  return *known;
}

venues::proof_rules proof_rules_of(const conf::exchange_config& exchange) {
  auto rules = venue_of(exchange).proof;
  if (const auto lag = exchange.orders.query_lag.count(); lag > 0)
    rules.lag_max_ms = lag;
  rules.sends_markers = exchange.orders.markers;
  return rules;
}

venues::live_settings live_settings_of(const wanted_connection& wanted) {
  // An exchange that is slow with everything still lets a connection in.
  constexpr std::chrono::milliseconds query_deadline_min{10'000};
  const auto deadline = wanted.exchange->orders.answer_deadline;
  return {wanted.entry->channels, deadline, std::max(deadline, query_deadline_min)};
}

venues::venue_settings venue_settings_of(const conf::exchange_config& exchange) {
  const auto* hosts = conf::family_of(exchange.venue, exchange.url.host);
  return {{exchange.deribit.scope},
          {category_of(exchange.bybit.category), exchange.bybit.settle_coins},
          okx_settings_of(exchange.okx),
          {exchange.binance.renew_after, exchange.binance.listen_key_every},
          static_cast<venues::self_trade_rule>(exchange.orders.self_trade),
          exchange.orders.by_rest || (hosts != nullptr && !hosts->has_order_socket)};
}

venues::machine_config machine_config_of(const wanted_connection& wanted) {
  const auto& exchange = *wanted.exchange;
  auto live = live_settings_of(wanted);
  venues::machine_config machine;
  machine.auth = auth_of(wanted.entry->auth.method);
  machine.heartbeat_interval = std::chrono::duration_cast<std::chrono::seconds>(exchange.heartbeat.interval);
  // Some exchanges cancel only once the last socket that has asked for it is gone.
  machine.cancel_on_disconnect = exchange.cancel_on_disconnect && (!wanted.as_spare || wanted.as_spare->may_be_taken);
  machine.cancel_after = exchange.cancel_after;
  machine.channels = std::move(live.channels);
  machine.answer_deadline = live.answer_deadline;
  machine.query_deadline = live.query_deadline;
  machine.own = venue_settings_of(exchange);
  return machine;
}

base::result<venues::machine_config, std::string> with_login(venues::machine_config machine,
                                                             const conf::auth_config& auth) {
  if (machine.auth == venues::auth_method::none)
    return machine;
  auto id = conf::resolve_text(auth.client_id);
  if (!id)
    return base::failure{id.fault()};
  auto key = conf::resolve_client_secret(auth);
  if (!key)
    return base::failure{key.fault()};
  if (auth.passphrase.from != conf::secret_origin::none) {
    auto passphrase = conf::resolve_secret(auth.passphrase);
    if (!passphrase)
      return base::failure{passphrase.fault()};
    machine.passphrase = std::move(passphrase).value();
  }
  machine.client_id = std::move(id).value();
  machine.client_secret = std::move(key).value();
  return machine;
}

net::dial_options dial_options_of(const conf::exchange_config& exchange, const venues::lane_spec& lane) {
  auto dial = dial_to(conf::endpoint_of(exchange, lane.name), lane.host, lane.port);
  dial.path = lane.path.empty() ? exchange.url.path : lane.path;
  dial.deadline = exchange.connect.deadline;
  return dial;
}

net::dial_options dial_options_of(const conf::exchange_config& exchange, const venues::http_request& request) {
  auto dial = dial_to(conf::endpoint_of(exchange, conf::rest_endpoint), request.host, request.port);
  dial.deadline = request.deadline;
  return dial;
}

} // namespace cafnode::session
