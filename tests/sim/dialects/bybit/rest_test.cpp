#include "sim/dialects/bybit/backend.hpp"
#include "sim/dialects/common/rolling_limits.hpp"
#include "tests/sim/dialects/bybit/bybit_bench.hpp"

#include <set>

namespace cafnode::sim::bybit::test {

TEST_CASE("a private call needs a known key, its signature and its window") {
  bench b;
  CHECK(text_at(b.get("/v5/user/query-api"), "/result/userID") == "1000001");
  http_call forged = b.signed_call(realtime);
  forged.aim_at(realtime + "&limit=1");
  CHECK(code_of(b.call(forged)) == 10004);
  forged.headers[0].second = "nobody";
  CHECK(code_of(b.call(forged)) == 10003);
  forged.headers.clear();
  CHECK(code_of(b.call(forged)) == 10001);
  CHECK(code_of(b.call(b.signed_call(realtime, "", 5'000))) == 10002);
  CHECK(code_of(b.call(b.signed_call("/v5/order/create", "{not json"))) == 10001);
  b.control("/keys", {{"account", "sim-key"},
                      {"client_id", "sim-key"},
                      {"client_secret", "sim-secret"},
                      {"addresses", boost::json::array{"192.0.2.1"}}});
  CHECK(code_of(b.get(realtime)) == 10010);
  b.get("/v5/nothing");
  CHECK(b.http->status == 404);
}

TEST_CASE("pages come newest first, and are no snapshot") {
  bench b;
  for (const char* label : {"a", "b", "c", "d"})
    b.place(label);
  const json first = b.get(realtime + "&limit=2");
  CHECK(column(first.at_pointer("/result/list"), "/orderLinkId") == texts{"d", "c"});
  b.cancel("b");
  b.place("e");
  const json second = b.get(realtime + "&limit=2&cursor=" + text_at(first, "/result/nextPageCursor"));
  CHECK(column(second.at_pointer("/result/list"), "/orderLinkId") == texts{"a"});
  const json last = b.get(realtime + "&cursor=" + text_at(second, "/result/nextPageCursor"));
  CHECK(text_at(last, "/result") == R"({"nextPageCursor":"","category":"linear","list":[]})");
  CHECK(code_of(b.get(realtime + "&cursor=x")) == 10001);
  CHECK(code_of(b.get("/v5/order/realtime?category=linear")) == 10001);
}

TEST_CASE("instruments come in pages, too") {
  bench b{{{"page_rows_max", 2}}};
  const std::string target = "/v5/market/instruments-info?category=linear&limit=1000";
  const json first = b.get(target);
  CHECK(column(first.at_pointer("/result/list"), "/symbol") == texts{"BTCUSDT", "ETHUSDT"});
  const json second = b.get(target + "&cursor=" + text_at(first, "/result/nextPageCursor"));
  CHECK(column(second.at_pointer("/result/list"), "/symbol") == texts{"BTCPERP"});
  CHECK(text_at(second, "/result/nextPageCursor").empty());
}

TEST_CASE("bad pages repeat, or never end") {
  for (const std::string how : {"repeat", "endless"}) {
    bench b;
    b.place("a");
    b.fault("bad_pages", {{"how", how}});
    std::set<std::string> cursors;
    std::string cursor;
    for (int i = 0; i < 5; ++i)
      cursors.insert(cursor = text_at(b.get(realtime + "&cursor=" + cursor), "/result/nextPageCursor"));
    CHECK(cursors.size() == (how == "repeat" ? 1U : 5U));
    CHECK_FALSE(cursors.contains(""));
  }
}

TEST_CASE("realtime forgets closed orders, and history those that never traded") {
  bench b{{{"recent_closed_max", 2}, {"unfilled_history_ms", 10'000}}};
  b.fill(b.place("filled"));
  for (const char* label : {"a", "b"}) {
    b.place(label);
    b.cancel(label);
  }
  CHECK(column(b.list(realtime + "&openOnly=1"), "/orderLinkId") == texts{"b", "a"});
  CHECK(column(b.list(realtime + "&orderLinkId=a"), "/orderStatus") == texts{"Cancelled"});
  b.fault("forget_orders");
  CHECK(b.list(realtime + "&orderLinkId=a").as_array().empty());
  CHECK(column(b.list(history), "/orderLinkId") == texts{"b", "a", "filled"});
  b.exchange.pass(10s);
  CHECK(column(b.list(history), "/orderLinkId") == texts{"filled"});
}

TEST_CASE("executions come newest first, from spans of at most seven days") {
  bench b;
  b.fill(b.place("a"));
  const std::string between = std::to_string(b.now_ms());
  b.fill(b.place("b"));
  CHECK(column(b.list(executions), "/orderLinkId") == texts{"b", "a"});
  CHECK(column(b.list(executions + "&startTime=" + between), "/orderLinkId") == texts{"b"});
  CHECK(column(b.list(executions + "&orderLinkId=a"), "/orderLinkId") == texts{"a"});
  CHECK(code_of(b.get(executions + "&startTime=1&endTime=" + between)) == 10001);
}

TEST_CASE("a lagging query shows orders, executions and positions as they were") {
  bench b;
  const std::string id = b.place("a");
  b.exchange.pass(2s);
  b.fill(id);
  b.place("b");
  b.fault("query_lag", {{"ms", 1'500}});
  CHECK(column(b.list(realtime), "/orderLinkId") == texts{"a"});
  CHECK(b.list(history).as_array().empty());
  CHECK(b.list(executions).as_array().empty());
  CHECK(column(b.list(positions), "/size") == texts{"0"});
  b.exchange.pass(2s);
  CHECK(column(b.list(realtime), "/orderLinkId") == texts{"b"});
  CHECK(column(b.list(positions), "/size") == texts{"0.01"});
}

TEST_CASE("each endpoint has a limit per account and rolling second, shared by REST and the socket") {
  bench b;
  b.pause = 10ms;
  for (int left = 9; left >= 0; --left)
    CHECK(text_at(b.create(), "/header/X-Bapi-Limit-Status") == std::to_string(left));
  const json refused = b.post("/v5/order/create", b.order_request("order.create", {}).at("args").at(0).as_object());
  CHECK(code_of(refused) == 10006);
  const http_headers headers = b.http->line->headers();
  CHECK(std::count(headers.begin(), headers.end(),
                   http_headers::value_type{"x-bapi-limit-reset-timestamp", std::to_string(b.now_ms() + 891)}) == 1);
  CHECK(code_of(b.cancel("none")) == 110001);
  CHECK(code_of(b.ask(b.log_in("/v5/trade", "sim-key-1"), b.order_request("order.create", {}))) == 0);
  b.exchange.pass(900ms);
  CHECK(code_of(b.create()) == 0);
}

TEST_CASE("an address that asks too often is banned, with a body that is no JSON") {
  bench b{{{"address_requests_max", 3}, {"ban_ms", 20'000}}};
  for (int i = 0; i < 3; ++i)
    CHECK(code_of(b.get("/v5/market/time")) == 0);
  b.get("/v5/market/time");
  CHECK(b.http->status == 403);
  CHECK(b.http->body.starts_with("<html>"));
  b.exchange.pass(10s);
  CHECK(b.open("/v5/trade").status == 403);
  b.http = &b.connect("192.0.2.7");
  CHECK(code_of(b.get("/v5/market/time")) == 0);
  b.exchange.pass(10s);
  CHECK(b.open("/v5/trade").line->is_open());
}

TEST_CASE("an address that dials too often is banned") {
  bench b{{{"address_dials_max", 2}}};
  CHECK(b.open("/v5/trade").status == 403);
  CHECK(b.audited("banned") == 1);
}

TEST_CASE("limits forget keys that are not in use") {
  rolling_limits limits{1s};
  CHECK(limits.take("a", 1, {}).granted);
  limits.prune(base::time_point{999ms});
  CHECK(limits.keys() == 1);
  limits.prune(base::time_point{1s});
  CHECK(limits.keys() == 0);
}

TEST_CASE("a row that changes very often keeps a bounded past, and is still found") {
  versions<int> row;
  for (int i = 1; i <= 300; ++i)
    row.set(i, base::time_point{i * 1ms});
  CHECK(row.at(base::time_point{}) == nullptr);
  REQUIRE(row.at(base::time_point{1ms}) != nullptr);
  CHECK(*row.at(base::time_point{1ms}) == 45);
}

TEST_CASE("an account's closed orders and executions are bounded") {
  const symbol_row on;
  account_records records;
  records.put(order_row{.on = &on, .id = "open"}, {});
  for (std::size_t i = 0; i <= account_records::closed_max; ++i) {
    const order_row row{.on = &on, .id = std::to_string(i), .label = std::to_string(i), .status = "Filled"};
    records.put(row, {});
    records.put(execution_row{.order = row}, {});
  }
  CHECK(records.orders().size() == account_records::closed_max + 1);
  CHECK(records.executions().size() == account_records::executions_max);
  CHECK(records.with_label("0") == nullptr);
  CHECK(records.with_id(on, "open") != nullptr);
}

} // namespace cafnode::sim::bybit::test
