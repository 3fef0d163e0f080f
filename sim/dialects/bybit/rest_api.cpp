#include "sim/dialects/bybit/rest_api.hpp"

#include "sim/dialects/bybit/queries.hpp"

#include <fmt/format.h>

namespace cafnode::sim::bybit {

struct rest_api::endpoint {
  std::string_view method;
  std::string_view path;
  std::string (*read)(query&) = nullptr; // null for orders and DCP
  std::string_view order_method{};
};

namespace {

constexpr std::array<rest_api::endpoint, 23> endpoints{{
    {"GET", "/v5/market/time", server_time},
    {"GET", "/v5/market/instruments-info", list_instruments},
    {"GET", "/v5/market/tickers", list_tickers},
    {"GET", "/v5/market/orderbook", read_book},
    {"GET", "/v5/market/kline", list_klines},
    {"POST", "/v5/order/create", nullptr, "order.create"},
    {"POST", "/v5/order/amend", nullptr, "order.amend"},
    {"POST", "/v5/order/cancel", nullptr, "order.cancel"},
    {"POST", "/v5/order/cancel-batch", nullptr, "order.cancel-batch"},
    {"POST", "/v5/order/cancel-all", nullptr, "order.cancel-all"},
    {"GET", "/v5/order/realtime", list_realtime},
    {"GET", "/v5/order/history", list_history},
    {"GET", "/v5/execution/list", list_executions},
    {"GET", "/v5/position/list", list_positions},
    {"POST", "/v5/position/switch-mode", switch_mode},
    {"POST", "/v5/position/set-leverage", set_leverage},
    {"GET", "/v5/account/transaction-log", list_transactions},
    {"GET", "/v5/account/wallet-balance", read_wallet},
    {"GET", "/v5/account/info", describe_account},
    {"GET", "/v5/user/query-api", describe_key},
    {"GET", "/v5/asset/coin/query-info", list_coins},
    {"GET", "/v5/account/query-dcp-info"},
    {"POST", "/v5/order/disconnected-cancel-all"},
}};

} // namespace

void rest_api::on_call(client& from, const http_call& call) {
  const auto* route = std::find_if(endpoints.begin(), endpoints.end(), [&call](const endpoint& each) {
    return each.path == call.path && each.method == call.method;
  });
  if (route == endpoints.end())
    return from.line->respond(404, "404 page not found", {{"Content-Type", "text/plain"}});
  auto given = call.method == "GET" ? params::from_query(call.query) : params::from_json(call.body);
  if (!given)
    return respond(from, {{10001, "params error: the body is no JSON object"}}, "{}");
  if (!route->path.starts_with("/v5/market/"))
    return serve_private(from, call, *route, std::move(*given));
  count_request(host_, from);
  serve({from.line->id(), "", call.path, false, true, route->read == list_instruments}, *route, std::move(*given), "",
        {});
}

void rest_api::serve_private(client& from, const http_call& call, const endpoint& route, params given) {
  const auto key = access_.identify(from, call);
  if (!key) {
    count_request(host_, from);
    return respond(from, {key.fault()}, "{}");
  }
  const bool is_order = !route.order_method.empty();
  const request_tag tag{from.line->id(), key.value()->name, std::string{is_order ? route.order_method : route.path},
                        is_order, true};
  const std::int64_t timestamp = *read_integer(call.header("x-bapi-timestamp"));
  const std::int64_t window = *deadline_of(call) - timestamp;
  if (is_order)
    return orders_.serve(from, {tag, std::move(given), timestamp, window,
                                [this](client& to, const admission& outcome, const std::string& result) {
                                  respond(to, outcome, result);
                                }});
  admission admitted{access_.check_window(timestamp, window)};
  if (!admitted.outcome.failed())
    admitted = access_.admit(from, tag, false);
  if (admitted.outcome.failed())
    return respond(from, admitted, "{}");
  serve(tag, route, std::move(given), key.value()->client_id, admitted.limit);
}

/// An answer has the time at which it is sent, which may be long after its rows were read.
void rest_api::serve(const request_tag& tag, const endpoint& route, params given, std::string key,
                     const allowance& limit) {
  serve_query(host_, tag,
              [this, tag, &route, given = std::move(given), key = std::move(key),
               limit](std::chrono::milliseconds lag) mutable {
                query asked{host_, exchange_, given, tag.connection, tag.account, key, lag};
                admission outcome{{}, limit};
                std::string result = "{}";
                if (route.read != nullptr)
                  result = route.read(asked);
                else if (route.method == "GET")
                  result = dcp_.describe(tag.account);
                else
                  outcome.outcome = dcp_.set_window(tag.account, given);
                if (given.mistake().failed())
                  outcome.outcome = given.mistake();
                return [this, outcome, result = std::move(result)](client& to) { respond(to, outcome, result); };
              });
}

void rest_api::respond(client& to, const admission& outcome, std::string_view result) const {
  const std::int64_t now = now_ms(host_);
  http_headers headers = limit_headers(outcome.limit, now);
  headers.emplace_back("Timenow", std::to_string(now));
  to.line->respond(200,
                   fmt::format(R"({{"retCode":{},"retMsg":{},"result":{},"retExtInfo":{{}},"time":{}}})",
                               outcome.outcome.code, quote(outcome.outcome.message),
                               outcome.outcome.failed() ? "{}" : result, now),
                   headers);
}

} // namespace cafnode::sim::bybit
