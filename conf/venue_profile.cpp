#include "conf/venue_profile.hpp"

#include "runtime/base/spelling.hpp"
#include "runtime/base/symbol_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::conf {

namespace {

using namespace std::chrono_literals;

constexpr std::string_view one_socket = "it has one socket for everything: leave the key out";
constexpr std::array deribit_refused{
    refused_key{"url.rest", one_socket},
    refused_key{"url.public", one_socket},
    refused_key{"url.market", one_socket},
    refused_key{"url.private", one_socket},
    refused_key{"url.trade", one_socket},
    refused_key{"orders.by_rest", one_socket},
    refused_key{"orders.self_trade", "it is a setting of the account: change it at Deribit"}};
constexpr std::array deribit_hosts{host_family{"test.deribit.com", "test.deribit.com", "test.deribit.com", true}};

std::string same_host(std::string_view host) {
  return std::string{host};
}

bool is_made_of(std::string_view text, std::string_view characters) {
  return !text.empty() &&
         base::is_symbol_text(text, [characters](char c) { return characters.find(c) != std::string_view::npos; });
}

/// Whether the channel is one of the topics, followed by a symbol in capitals.
bool has_topic(std::string_view channel, std::span<const std::string_view> topics) {
  return std::ranges::any_of(topics, [channel](std::string_view topic) {
    return channel.starts_with(topic) &&
           is_made_of(channel.substr(topic.size()), "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_");
  });
}

/// Deribit serves at /api/v2 over HTTP what it serves at /ws/api/v2 over a WebSocket.
std::string deribit_time_target(const exchange_config& exchange) {
  auto path = exchange.url.path.substr(0, exchange.url.path.find('?'));
  if (const auto at = path.rfind("/ws/"); at != std::string::npos)
    path.erase(at, 3);
  return path + (path.ends_with('/') ? "" : "/") + "public/get_time";
}

constexpr std::array bybit_refused{
    refused_key{"url.path", "the node knows the path of each socket: give only the host, as in wss://HOST"},
    refused_key{"url.market", "all market data comes from url.public"},
    refused_key{"rate.matching.burst", "it counts requests within each second: set rate.matching.per_second alone"}};
constexpr std::array bybit_ranges{venue_range{"heartbeat.interval", 1s, 20s}};
constexpr std::array bybit_hosts{
    host_family{"stream.bybit.com", "api.bybit.com", "stream.bybit.com"},
    host_family{"stream-testnet.bybit.com", "api-testnet.bybit.com", "stream-testnet.bybit.com", true},
    host_family{"stream-demo.bybit.com", "api-demo.bybit.com", "stream-demo.bybit.com", true, "stream.bybit.com",
                false}};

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
  if (has_topic(channel, topics))
    return {};
  return "write tickers.SYMBOL, publicTrade.SYMBOL or orderbook.DEPTH.SYMBOL, with a depth of 1, 50, 200 or 1000 and a "
         "symbol in capitals, as in orderbook.50.BTCUSDT";
}

constexpr std::string_view counts_in_windows = "it counts requests within windows: set rate.matching.per_second alone";
constexpr std::array okx_refused{
    refused_key{"url.path", "the node knows the path of each socket: give only the host, as in wss://HOST"},
    refused_key{"url.market", "all market data comes from url.public"},
    refused_key{"url.trade", "orders go to url.private"}, refused_key{"rate.matching.burst", counts_in_windows}};
constexpr std::array okx_ranges{venue_range{"heartbeat.interval", 1s, 20s}, venue_range{"cancel_after", 10s, 120s}};
constexpr std::array okx_hosts{host_family{"ws.okx.com", "openapi.okx.com", "ws.okx.com"},
                               host_family{"wspap.okx.com", "openapi.okx.com", "wspap.okx.com", true},
                               host_family{"wseea.okx.com", "eea.okx.com", "wseea.okx.com"},
                               host_family{"wseeapap.okx.com", "eea.okx.com", "wseeapap.okx.com", true},
                               host_family{"wsus.okx.com", "us.okx.com", "wsus.okx.com"},
                               host_family{"wsuspap.okx.com", "us.okx.com", "wsuspap.okx.com", true}};

// In two seconds: 60 requests of each kind for an instrument, and 60 queries of 500 credits. Of an address: 6 dials,
// 10 requests for the time and 20 for instruments.
void set_okx_defaults(exchange_config& exchange) {
  exchange.url.path = "/";
  exchange.auth.method = auth_method::client_signature;
  exchange.rate.matching_per_second = 30;
  exchange.rate.other_credits = 14'000;
  exchange.rate.other_per_second = 8'000;
  exchange.rate.address_connections = 1000;
  exchange.rate.address_per_second = 6;
  exchange.rate.address_burst = 24;
}

/// A future is named by its date, so no name is sure.
std::string_view okx_instrument(const exchange_config& exchange) {
  constexpr std::array<std::string_view, 3> by_market{"BTC-USDT-SWAP", "", "BTC-USDT"};
  return by_market[static_cast<std::size_t>(exchange.okx.market)];
}

std::string okx_channel_hint(std::string_view channel) {
  constexpr std::array<std::string_view, 6> topics{"tickers.", "trades.",  "books.",
                                                   "books5.",  "bbo-tbt.", "mark-price."};
  if (has_topic(channel, topics))
    return {};
  return "write tickers, trades, books, books5, bbo-tbt or mark-price, a dot, and an instrument in capitals, as in "
         "books.BTC-USDT-SWAP";
}

constexpr std::array binance_refused{
    refused_key{"url.path", "the node knows the path of each socket: give only the host, as in wss://HOST"},
    refused_key{"orders.by_rest", "all of its sites have the socket for orders: leave the key out"},
    refused_key{"rate.matching.burst", counts_in_windows}};
constexpr std::array binance_ranges{venue_range{"heartbeat.interval", 1s, 60s},
                                    venue_range{"orders.valid_for", 100ms, 60s}};
constexpr std::array binance_hosts{
    host_family{"fstream.binance.com", "fapi.binance.com", "ws-fapi.binance.com"},
    host_family{"demo-fstream.binance.com", "demo-fapi.binance.com", "testnet.binancefuture.com", true}};

// 1,200 orders in a minute. Queries count against the address, by their weight.
void set_binance_defaults(exchange_config& exchange) {
  exchange.url.path = "/";
  exchange.auth.method = auth_method::client_signature;
  exchange.cancel_on_disconnect = false;
  exchange.rate.matching_per_second = 20;
  exchange.rate.address_connections = 1000;
}

std::string binance_channel_hint(std::string_view channel) {
  constexpr std::array<std::string_view, 8> streams{"@depth",    "@depth@100ms", "@depth@500ms", "@bookTicker",
                                                    "@aggTrade", "@ticker",      "@markPrice",   "@markPrice@1s"};
  const auto symbol = channel.substr(0, channel.find('@'));
  if (is_made_of(symbol, "abcdefghijklmnopqrstuvwxyz0123456789_") &&
      std::ranges::count(streams, channel.substr(symbol.size())) != 0)
    return {};
  return "write a symbol in lower case, and @depth, @depth@100ms, @depth@500ms, @bookTicker, @aggTrade, @ticker, "
         "@markPrice or @markPrice@1s, as in btcusdt@depth@100ms";
}

/// In the order of `venue`.
constexpr std::array venue_profiles{
    venue_profile{.title = "Deribit",
                  .testnet_host = "test.deribit.com",
                  .set_defaults = [](exchange_config&) {},
                  .refused_keys = deribit_refused,
                  .ranges = {},
                  .hosts = deribit_hosts,
                  .sockets_per_address = 32, // docs.deribit.com, connection management best practices
                  .sockets_per_login = 1,
                  .takes_plain_secret = true,
                  .has_raw_market_data = true,
                  .has_channels_with_login = true,
                  .has_passphrase = false,
                  .has_cancel_timer = false,
                  .rest_host = &same_host,
                  .time_target = &deribit_time_target,
                  .time_pointer = "/result",
                  .usual_instrument = [](const exchange_config&) { return std::string_view{"BTC-PERPETUAL"}; },
                  .channel_hint = [](std::string_view) { return std::string{}; },
                  .has_spares = true},
    venue_profile{.title = "Bybit",
                  .testnet_host = "stream-testnet.bybit.com",
                  .market_key = "category",
                  .set_defaults = &set_bybit_defaults,
                  .refused_keys = bybit_refused,
                  .ranges = bybit_ranges,
                  .hosts = bybit_hosts,
                  .sockets_per_address = 500, // as many may be dialled in five minutes
                  .sockets_per_login = 2,
                  .takes_plain_secret = false,
                  .has_raw_market_data = false,
                  .has_channels_with_login = false,
                  .has_passphrase = false,
                  .has_cancel_timer = false,
                  .rest_host = &bybit_rest_host,
                  .time_target = [](const exchange_config&) { return std::string{"/v5/market/time"}; },
                  .time_pointer = "/time",
                  .usual_instrument = &bybit_instrument,
                  .channel_hint = &bybit_channel_hint},
    venue_profile{.title = "OKX",
                  .testnet_host = "wspap.okx.com",
                  .market_key = "market",
                  .set_defaults = &set_okx_defaults,
                  .refused_keys = okx_refused,
                  .ranges = okx_ranges,
                  .hosts = okx_hosts,
                  .sockets_per_address = 1000, // it names no limit
                  .sockets_per_login = 1,
                  .takes_plain_secret = false,
                  .has_raw_market_data = false,
                  .has_channels_with_login = false,
                  .has_passphrase = true,
                  .has_cancel_timer = true,
                  .rest_host = &same_host,
                  .time_target = [](const exchange_config&) { return std::string{"/api/v5/public/time"}; },
                  .time_pointer = "/data/0/ts",
                  .usual_instrument = &okx_instrument,
                  .channel_hint = &okx_channel_hint},
    venue_profile{.title = "Binance",
                  .testnet_host = "demo-fstream.binance.com",
                  .set_defaults = &set_binance_defaults,
                  .refused_keys = binance_refused,
                  .ranges = binance_ranges,
                  .hosts = binance_hosts,
                  .sockets_per_address = 1000, // it names no limit
                  .sockets_per_login = 2,
                  .takes_plain_secret = false,
                  .has_raw_market_data = false,
                  .has_channels_with_login = false,
                  .has_passphrase = false,
                  .has_cancel_timer = true,
                  .rest_host = &same_host,
                  .time_target = [](const exchange_config&) { return std::string{"/fapi/v1/time"}; },
                  .time_pointer = "/serverTime",
                  .usual_instrument = [](const exchange_config&) { return std::string_view{"BTCUSDT"}; },
                  .channel_hint = &binance_channel_hint},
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

const host_family* family_of(venue which, std::string_view socket_host) noexcept {
  for (const auto& each : profile_of(which).hosts)
    if (base::equal_ignoring_case(each.sockets, socket_host))
      return &each;
  return nullptr;
}

void derive_defaults(exchange_config& exchange, const std::set<std::string_view>& written) {
  if (exchange.venue != venue::okx)
    return;
  if (!written.contains("okx.trade_mode") && exchange.okx.market == okx_market::spot)
    exchange.okx.trade_mode = okx_trade_mode::cash;
  if (const auto* family = family_of(exchange.venue, exchange.url.host);
      family != nullptr && !written.contains("okx.demo"))
    exchange.okx.demo = family->is_test;
}

std::string_view refusal_of(const exchange_config& exchange, std::string_view path) noexcept {
  for (const auto& each : profile_of(exchange.venue).refused_keys)
    if (each.path == path)
      return each.hint;
  if (path == "bybit.settle_coins" && exchange.bybit.category != bybit_category::linear)
    return "it goes with 'category: linear' alone: leave it out";
  if (path == "okx.quote_currency" && exchange.okx.market != okx_market::spot)
    return "it goes with 'market: spot' alone: leave it out";
  if (path == "cancel_after" && !profile_of(exchange.venue).has_cancel_timer)
    return "it has no timer that the node renews: leave the key out";
  if (path == "cancel_after" && !exchange.cancel_on_disconnect)
    return "it goes with 'cancel_on_disconnect: true': set that, or leave it out";
  return {};
}

std::string_view market_of(const exchange_config& exchange) noexcept {
  if (exchange.venue == venue::okx)
    return word_of(exchange.okx.market);
  return exchange.venue == venue::bybit ? word_of(exchange.bybit.category) : std::string_view{};
}

bool has_isolated_margin(const exchange_config& exchange) noexcept {
  return exchange.venue == venue::okx && exchange.okx.trade_mode == okx_trade_mode::isolated;
}

std::string market_text(const exchange_config& exchange) {
  const auto market = market_of(exchange);
  return fmt::format("{}{}{}{}", word_of(exchange.venue), market.empty() ? "" : " ", market,
                     has_isolated_margin(exchange) ? ", isolated margin" : "");
}

host_override endpoint_of(const exchange_config& exchange, std::string_view name) {
  const auto& url = exchange.url;
  if (const auto set = std::ranges::find(url.hosts, name, &host_override::name); set != url.hosts.end())
    return {set->name, set->host, set->port == 0 ? url.port : set->port};
  const auto* family = family_of(exchange.venue, url.host);
  if (family != nullptr && name == "public" && !family->market_data.empty())
    return {std::string{name}, std::string{family->market_data}, url.port};
  if (family != nullptr && (name == rest_endpoint || name == "trade"))
    return {std::string{name}, std::string{name == rest_endpoint ? family->rest : family->trade}, url.port};
  return {std::string{name}, name == rest_endpoint ? profile_of(exchange.venue).rest_host(url.host) : url.host,
          url.port};
}

} // namespace cafnode::conf
