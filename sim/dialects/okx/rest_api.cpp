#include "sim/dialects/okx/rest_api.hpp"

#include "sim/dialects/okx/queries.hpp"

#include <boost/json/parse.hpp>
#include <fmt/format.h>

namespace cafnode::sim::okx {

struct rest_api::endpoint {
  std::string_view method;
  std::string_view path;                 // below /api/v5/
  std::string (*read)(query&) = nullptr; // null for orders
  std::int64_t limit = 0;                // in 2 s; 0: it has a limit of its own
  std::string_view order_method{};
};

namespace {

constexpr std::string_view api_root = "/api/v5/";

constexpr std::array<rest_api::endpoint, 38> endpoints{{
    {"GET", "public/time", server_time, 10},
    {"GET", "public/instruments", list_instruments, 20},
    {"GET", "market/ticker", read_ticker, 20},
    {"GET", "market/tickers", list_tickers, 20},
    {"GET", "market/books", read_book, 40},
    {"GET", "market/candles", list_candles, 40},
    {"GET", "market/history-candles", list_candles, 20},
    {"GET", "public/funding-rate", read_funding_rate, 10},
    {"GET", "public/open-interest", list_open_interest, 20},
    {"GET", "account/bills", list_bills, 10},
    {"GET", "account/bills-archive", list_bills, 5},
    {"GET", "account/leverage-info", read_leverage, 20},
    {"POST", "account/set-leverage", set_leverage, 20},
    {"GET", "account/instruments", list_instruments, 20},
    {"GET", "account/config", read_config, 5},
    {"GET", "account/balance", read_balance, 10},
    {"GET", "account/positions", list_positions, 10},
    {"POST", "account/set-position-mode", set_position_mode, 5},
    {"GET", "asset/currencies", list_currencies, 12},
    {"GET", "trade/order", read_order, 60},
    {"GET", "trade/orders-pending", list_pending, 60},
    {"GET", "trade/orders-history", list_history, 40},
    {"GET", "trade/orders-history-archive", list_history, 20},
    {"GET", "trade/fills", list_fills, 60},
    {"GET", "trade/fills-history", list_fills, 10},
    {"POST", "trade/cancel-all-after", cancel_all_after},
    {"GET", "trade/order-algo", read_algo, 20},
    {"GET", "trade/orders-algo-pending", list_algos, 20},
    {"GET", "trade/orders-algo-history", list_algos, 20},
    {"POST", "trade/order-algo", nullptr, 0, "order-algo"},
    {"POST", "trade/amend-algos", nullptr, 0, "amend-algos"},
    {"POST", "trade/cancel-algos", nullptr, 0, "cancel-algos"},
    {"POST", "trade/order", nullptr, 0, "order"},
    {"POST", "trade/batch-orders", nullptr, 0, "order"},
    {"POST", "trade/amend-order", nullptr, 0, "amend-order"},
    {"POST", "trade/amend-batch-orders", nullptr, 0, "amend-order"},
    {"POST", "trade/cancel-order", nullptr, 0, "cancel-order"},
    {"POST", "trade/cancel-batch-orders", nullptr, 0, "cancel-order"},
}};

int http_status_of(int code) {
  if (code >= 50101 && code <= 50114)
    return 401;
  if (code == 50011 || code == 50013)
    return 429;
  if (code == 50002 || code == 50004 || code == 50014 || code == 51000)
    return 400;
  return code == 50001 ? 503 : code == 51149 ? 500 : 200;
}

void respond(client& to, const api_status& outcome, std::string_view rows = {}) {
  to.line->respond(http_status_of(outcome.code),
                   fmt::format(R"({{"code":"{}","msg":{},"data":[{}]}})", outcome.code,
                               quote(outcome.failed() ? outcome.message : ""), outcome.failed() ? "" : rows));
}

/// Whom the limit of a query counts for: an account or an address, and for some endpoints what is asked about.
std::string scope_of(const rest_api::endpoint& route, std::string who, const params& given) {
  if (route.read == read_order || route.read == read_funding_rate || route.read == list_open_interest)
    who.append(" ").append(given.logged("instId"));
  if (route.read == list_instruments)
    who.append(" ").append(given.logged("instType"));
  return who;
}

} // namespace

void rest_api::on_call(client& from, const http_call& call) {
  const std::string_view path =
      call.path.starts_with(api_root) ? std::string_view{call.path}.substr(api_root.size()) : "";
  const auto* route = std::find_if(endpoints.begin(), endpoints.end(), [&call, path](const endpoint& each) {
    return each.path == path && each.method == call.method;
  });
  if (route == endpoints.end())
    return from.line->respond(404, R"({"code":404,"data":{},"detailMsg":"","msg":"Not Found"})");
  if (path.starts_with("public/") || path.starts_with("market/")) {
    count_request(host_, from);
    return serve(from, call, *route, "");
  }
  const auto key = access_.identify(from, call);
  if (!key) {
    count_request(host_, from);
    return respond(from, key.fault());
  }
  if (route->read == nullptr)
    return serve_orders(from, call, *route, key.value()->name);
  serve(from, call, *route, key.value()->name);
}

void rest_api::serve_orders(client& from, const http_call& call, const endpoint& route, const std::string& account) {
  const bool is_batch = route.path.ends_with("batch-orders") || route.order_method == "cancel-algos";
  const bool is_algo = route.path.find("-algo") != std::string_view::npos;
  const std::size_t most = is_algo ? algo_gateway::cancels_max : order_call::batch_max;
  boost::json::error_code failed;
  const boost::json::value body = boost::json::parse(call.body, failed);
  std::vector<params> orders = read_objects(is_batch ? &body : nullptr, most);
  if (!is_batch && body.is_object())
    orders.emplace_back(body.get_object());
  if (orders.empty())
    return respond(from, {50002, is_batch ? fmt::format("JSON syntax error: 1 to {} orders are expected", most)
                                          : "JSON syntax error"});
  const std::string_view deadline = call.header("exptime");
  if (!deadline.empty() && !read_integer(deadline))
    return respond(from, {51000, "Parameter expTime error"});
  order_call asked{{from.line->id(), account, std::string{route.order_method}, true, true},
                   std::move(orders),
                   read_integer(deadline),
                   [this](client& to, const order_answer& answer) {
                     to.line->respond(http_status_of(answer.cause), "{" + answer.members(host_) + "}");
                   }};
  if (is_algo)
    algos_.serve(asked);
  else
    orders_.serve(std::move(asked));
}

/// An answer has no time in it, and may be sent long after its rows were read.
void rest_api::serve(client& from, const http_call& call, const endpoint& route, const std::string& account) {
  auto fields = call.method == "GET" ? query_object(call.query) : json_object(call.body);
  if (!fields)
    return respond(from, {50002, "JSON syntax error"});
  params given{std::move(*fields)};
  const request_tag tag{from.line->id(), account, call.path, false, true, route.read == list_instruments};
  api_status refused = account.empty() ? api_status{} : access_.refusal_by_fault(tag);
  if (!refused.failed())
    refused = access_.admit_query(tag, scope_of(route, account.empty() ? from.address : account, given), route.limit);
  if (refused.failed())
    return respond(from, refused);
  serve_query(host_, tag, [this, tag, &route, given = std::move(given)](std::chrono::milliseconds lag) mutable {
    query asked{host_, exchange_, access_, timers_, given, tag, lag};
    std::string rows = route.read(asked);
    return [outcome = given.mistake(), rows = std::move(rows)](client& to) { respond(to, outcome, rows); };
  });
}

} // namespace cafnode::sim::okx
