#include "conf/venue_profile.hpp"

#include "runtime/base/spelling.hpp"

#include <algorithm>
#include <array>

namespace cafnode::conf {

namespace {

using namespace std::chrono_literals;

constexpr std::string_view one_socket = "it has one socket for everything: leave the key out";
constexpr std::array deribit_refused{refused_key{"url.rest", one_socket}, refused_key{"url.public", one_socket},
                                     refused_key{"url.private", one_socket}, refused_key{"url.trade", one_socket}};

/// Deribit serves at /api/v2 over HTTP what it serves at /ws/api/v2 over a WebSocket.
std::string deribit_time_target(const exchange_config& exchange) {
  auto path = exchange.url.path.substr(0, exchange.url.path.find('?'));
  if (const auto at = path.rfind("/ws/"); at != std::string::npos)
    path.erase(at, 3);
  return path + (path.ends_with('/') ? "" : "/") + "public/get_time";
}

constexpr std::array bybit_refused{
    refused_key{"url.path", "the node knows the path of each socket: give only the host, as in wss://stream.bybit.com"},
    refused_key{"rate.matching.burst", "it counts requests within each second: set rate.matching.per_second alone"}};

// Bybit's lowest tier. A bucket lets its burst and its refill through one window, so each sum is Bybit's limit: 50
// queries of 500 credits in a second, and 600 requests of an address in five.
void set_bybit_defaults(exchange_config& exchange) {
  exchange.url.path = "/";
  exchange.auth.method = auth_method::client_signature;
  exchange.cancel_on_disconnect = false;
  exchange.rate.matching_per_second = 10;
  exchange.rate.other_credits = 16'000;
  exchange.rate.other_per_second = 9'000;
  exchange.rate.address_connections = 1000;
  exchange.rate.address_per_second = 60;
  exchange.rate.address_burst = 300;
}

std::string bybit_rest_host(std::string_view socket_host) {
  const auto host = base::to_lower(socket_host);
  const bool is_stream = host.starts_with("stream.") || host.starts_with("stream-testnet.");
  return is_stream ? "api" + host.substr(std::string_view{"stream"}.size()) : std::string{socket_host};
}

std::string_view bybit_instrument(const exchange_config& exchange) {
  const auto& [category, coins] = exchange.bybit;
  if (category == bybit_category::linear && std::ranges::count(coins, "USDT") == 0)
    return "BTCPERP";
  return category == bybit_category::inverse ? "BTCUSD" : "BTCUSDT";
}

std::string bybit_channel_hint(std::string_view channel) {
  constexpr std::array<std::string_view, 6> topics{"tickers.",      "publicTrade.",   "orderbook.1.",
                                                   "orderbook.50.", "orderbook.200.", "orderbook.1000."};
  const auto is_symbol = [](std::string_view text) {
    return !text.empty() && text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-") == std::string_view::npos;
  };
  for (const auto topic : topics)
    if (channel.starts_with(topic) && is_symbol(channel.substr(topic.size())))
      return {};
  return "write tickers.SYMBOL, publicTrade.SYMBOL or orderbook.DEPTH.SYMBOL, with a depth of 1, 50, 200 or 1000 and a "
         "symbol in capitals, as in orderbook.50.BTCUSDT";
}

/// In the order of `venue`.
constexpr std::array venue_profiles{
    venue_profile{.title = "Deribit",
                  .testnet_host = "test.deribit.com",
                  .set_defaults = [](exchange_config&) {},
                  .refused_keys = deribit_refused,
                  .heartbeat_min = 10s,
                  .heartbeat_max = 60s,
                  .sockets_per_address = 32, // docs.deribit.com, connection management best practices
                  .sockets_per_login = 1,
                  .takes_plain_secret = true,
                  .has_raw_market_data = true,
                  .has_channels_with_login = true,
                  .rest_host = [](std::string_view host) { return std::string{host}; },
                  .time_target = &deribit_time_target,
                  .time_pointer = "/result",
                  .usual_instrument = [](const exchange_config&) { return std::string_view{"BTC-PERPETUAL"}; },
                  .channel_hint = [](std::string_view) { return std::string{}; }},
    venue_profile{.title = "Bybit",
                  .testnet_host = "stream-testnet.bybit.com",
                  .set_defaults = &set_bybit_defaults,
                  .refused_keys = bybit_refused,
                  .heartbeat_min = 1s,
                  .heartbeat_max = 20s,
                  .sockets_per_address = 500, // as many may be dialled in five minutes
                  .sockets_per_login = 2,
                  .takes_plain_secret = false,
                  .has_raw_market_data = false,
                  .has_channels_with_login = false,
                  .rest_host = &bybit_rest_host,
                  .time_target = [](const exchange_config&) { return std::string{"/v5/market/time"}; },
                  .time_pointer = "/time",
                  .usual_instrument = &bybit_instrument,
                  .channel_hint = &bybit_channel_hint},
};

} // namespace

const venue_profile& profile_of(venue which) noexcept {
  return venue_profiles[static_cast<std::size_t>(which)];
}

exchange_config default_exchange(venue which) {
  exchange_config exchange;
  exchange.venue = which;
  profile_of(which).set_defaults(exchange);
  return exchange;
}

std::string_view refusal_of(const exchange_config& exchange, std::string_view path) noexcept {
  for (const auto& each : profile_of(exchange.venue).refused_keys)
    if (each.path == path)
      return each.hint;
  if (path == "bybit.settle_coins" && exchange.bybit.category != bybit_category::linear)
    return "it goes with 'category: linear' alone: leave it out";
  return {};
}

std::string_view market_of(const exchange_config& exchange) noexcept {
  return exchange.venue == venue::bybit ? word_of(exchange.bybit.category) : std::string_view{};
}

host_override endpoint_of(const exchange_config& exchange, std::string_view name) {
  const auto& url = exchange.url;
  if (const auto set = std::ranges::find(url.hosts, name, &host_override::name); set != url.hosts.end())
    return {set->name, set->host, set->port == 0 ? url.port : set->port};
  return {std::string{name}, name == rest_endpoint ? profile_of(exchange.venue).rest_host(url.host) : url.host,
          url.port};
}

} // namespace cafnode::conf
