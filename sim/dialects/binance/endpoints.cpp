#include "sim/dialects/binance/endpoints.hpp"

#include "sim/dialects/binance/account_calls.hpp"
#include "sim/dialects/binance/order_params.hpp"
#include "sim/dialects/common/requests.hpp"

#include <algorithm>
#include <array>

namespace cafnode::sim::binance {

namespace {

constexpr std::int64_t usual_depth = 500;
constexpr std::int64_t usual_klines = 500;

std::string say_nothing(query& /*asked*/) {
  return "{}";
}

std::string list_nothing(query& /*asked*/) {
  return "[]";
}

std::string tell_time(query& asked) {
  return R"({"serverTime":)" + std::to_string(now_ms(asked.host)) + "}";
}

std::string describe_exchange(query& asked) {
  return encode_exchange_info(asked.exchange.symbols(), settings_of(asked.host),
                              asked.exchange.core().options().price_band_permille, now_ms(asked.host));
}

std::string read_depth(query& asked) {
  constexpr std::array<std::int64_t, 7> depths{5, 10, 20, 50, 100, 500, 1'000};
  const symbol_row* on = asked.exchange.read_symbol(asked.given);
  const std::int64_t depth = asked.given.integer("limit").value_or(usual_depth);
  if (std::ranges::count(depths, depth) == 0)
    refuse_with(asked.given, -4021);
  if (asked.given.mistake().failed())
    return {};
  return encode_snapshot(asked.exchange.market_of(*on), static_cast<std::size_t>(depth));
}

std::string list_klines(query& asked) {
  const symbol_row* on = asked.exchange.read_symbol(asked.given);
  const auto start = asked.given.integer("startTime");
  const candle_range range{period_named(asked.given.text("interval"), intervals), start, asked.given.integer("endTime"),
                           asked.given.integer("limit").value_or(usual_klines), start.has_value()};
  if (range.span_ms == 0)
    refuse_with(asked.given, -1120);
  if (range.count_max < 1 || range.count_max > 1'500)
    asked.given.refuse(-1130, "Data sent for parameter 'limit' is not valid.");
  if (on == nullptr)
    return {};
  std::string list;
  for (const candle& bar : candles_in(asked.exchange.listing_of(*on), range))
    add_row(list, encode_kline(bar, range.span_ms));
  return "[" + list + "]";
}

std::string read_open_interest(query& asked) {
  const symbol_row* on = asked.exchange.read_symbol(asked.given);
  return on == nullptr ? "" : encode_open_interest(asked.exchange.market_of(*on));
}

/// One object for a symbol, and a list without one.
template<std::string (*Encode)(const market_state&)>
std::string read_prices(query& asked) {
  std::string list;
  for (const symbol_row* on : asked.symbols())
    add_row(list, Encode(asked.exchange.market_of(*on)));
  return asked.given.text("symbol").empty() ? "[" + list + "]" : list;
}

constexpr security anybody = security::none;
constexpr security keyed = security::key;
constexpr security with_signature = security::signature;

constexpr auto endpoints = std::to_array<endpoint>({
    {"GET", "/fapi/v1/ping", "ping", anybody, 1, say_nothing},
    {"GET", "/fapi/v1/time", "time", anybody, 1, tell_time},
    {"GET", "/fapi/v1/exchangeInfo", "", anybody, 1, describe_exchange},
    {"GET", "/fapi/v1/depth", "depth", anybody, 2, read_depth},
    {"GET", "/fapi/v1/klines", "", anybody, 5, list_klines},
    {"GET", "/fapi/v1/openInterest", "", anybody, 1, read_open_interest},
    {"GET", "/fapi/v1/premiumIndex", "", anybody, 1, read_prices<encode_premium_index>, 10},
    {"GET", "/fapi/v1/ticker/24hr", "", anybody, 1, read_prices<encode_day>, 40},
    {"GET", "/fapi/v1/ticker/bookTicker", "ticker.book", anybody, 2, read_prices<encode_best_prices>, 5},
    {"GET", "/fapi/v2/ticker/price", "ticker.price", anybody, 1, read_prices<encode_last_price>, 2},
    {"POST", "/fapi/v1/order", "order.place", with_signature, 0},
    {"PUT", "/fapi/v1/order", "order.modify", with_signature, 0},
    {"DELETE", "/fapi/v1/order", "order.cancel", with_signature, 1},
    {"DELETE", "/fapi/v1/batchOrders", "", with_signature, 1},
    {"DELETE", "/fapi/v1/allOpenOrders", "", with_signature, 1},
    {"GET", "/fapi/v1/order", "order.status", with_signature, 1, query_order},
    {"GET", "/fapi/v1/openOrders", "", with_signature, 1, list_open_orders, 40},
    {"GET", "/fapi/v1/openAlgoOrders", "", with_signature, 1, list_open_algos, 40},
    {"GET", "/fapi/v1/allAlgoOrders", "", with_signature, 5, list_all_algos},
    {"GET", "/fapi/v1/algoOrder", "", with_signature, 1, query_algo},
    {"POST", "/fapi/v1/algoOrder", "algoOrder.place", with_signature, 0},
    {"DELETE", "/fapi/v1/algoOrder", "algoOrder.cancel", with_signature, 1},
    {"DELETE", "/fapi/v1/algoOpenOrders", "", with_signature, 1},
    {"GET", "/fapi/v1/allOrders", "", with_signature, 5, list_all_orders},
    {"GET", "/fapi/v1/userTrades", "", with_signature, 5, list_trades},
    {"GET", "/fapi/v1/income", "", with_signature, 30, list_income},
    {"GET", "/fapi/v2/positionRisk", "account.position", with_signature, 5, list_all_positions},
    {"GET", "/fapi/v3/positionRisk", "v2/account.position", with_signature, 5, list_positions},
    {"GET", "/fapi/v2/balance", "account.balance", with_signature, 5, list_balances},
    {"GET", "/fapi/v3/balance", "v2/account.balance", with_signature, 5, list_balances},
    {"GET", "/fapi/v2/account", "account.status", with_signature, 5, describe_account},
    {"GET", "/fapi/v3/account", "v2/account.status", with_signature, 5, describe_account},
    {"GET", "/fapi/v1/accountConfig", "", with_signature, 5, describe_config},
    {"GET", "/fapi/v1/symbolConfig", "", with_signature, 5, list_symbol_configs},
    {"GET", "/fapi/v1/leverageBracket", "", with_signature, 1, list_brackets},
    {"POST", "/fapi/v1/leverage", "", with_signature, 1, set_leverage},
    {"GET", "/fapi/v1/positionSide/dual", "", with_signature, 30, read_position_mode},
    {"POST", "/fapi/v1/positionSide/dual", "", with_signature, 1, change_position_mode},
    {"POST", "/fapi/v1/countdownCancelAll", "", with_signature, 10, set_countdown},
    {"POST", "/fapi/v1/listenKey", "userDataStream.start", keyed, 1, start_listen_key},
    {"PUT", "/fapi/v1/listenKey", "userDataStream.ping", keyed, 1, renew_listen_key},
    {"DELETE", "/fapi/v1/listenKey", "userDataStream.stop", keyed, 1, stop_listen_key},
    {"", "", "session.logon", with_signature, 2, log_on},
    {"", "", "session.status", anybody, 2, describe_session},
    {"", "", "session.logout", anybody, 2, log_out},
    // Spot calls that ccxt makes when it loads the markets.
    {"GET", "/sapi/v1/capital/config/getall", "", with_signature, 0, list_nothing},
    {"GET", "/sapi/v1/margin/allPairs", "", keyed, 0, list_nothing},
    {"GET", "/sapi/v1/margin/isolated/allPairs", "", keyed, 0, list_nothing},
});

} // namespace

std::string_view endpoint::name(bool over_http) const {
  if (path.ends_with("algoOpenOrders"))
    return "algoOrder.cancel-all";
  if (read == nullptr && method.empty())
    return path.ends_with("batchOrders") ? "order.cancel-batch" : "order.cancel-all";
  return over_http && read != nullptr && !method.starts_with("order.") ? path : method;
}

std::int64_t endpoint::weight_of(const request_params& given) const {
  if (read == list_klines) {
    const std::int64_t count = read_integer(std::string_view{given.logged("limit")}).value_or(usual_klines);
    return count < 100 ? 1 : count < 500 ? 2 : count <= 1'000 ? 5 : 10;
  }
  if (read != read_depth)
    return weight_of_all > 0 && given.logged("symbol").empty() ? weight_of_all : weight;
  const std::int64_t depth = read_integer(std::string_view{given.logged("limit")}).value_or(usual_depth);
  return depth <= 50 ? 2 : depth <= 100 ? 5 : depth <= 500 ? 10 : 20;
}

const endpoint* find_endpoint(std::string_view verb, std::string_view path) {
  const auto* found = std::ranges::find_if(
      endpoints, [verb, path](const endpoint& each) { return each.verb == verb && each.path == path; });
  return found == endpoints.end() || path.empty() ? nullptr : found;
}

const endpoint* find_method(std::string_view method) {
  const auto* found = std::ranges::find(endpoints, method, &endpoint::method);
  return found == endpoints.end() || method.empty() ? nullptr : found;
}

} // namespace cafnode::sim::binance
