#include "tests/sim/dialects/binance/binance_bench.hpp"

namespace cafnode::sim::binance::test {

TEST_CASE("queries may lag behind the engine") {
  bench b;
  b.fault("query_lag", {{"ms", 3'000}});
  b.fill(b.rest("a"), "0.001");
  CHECK(code_of(b.look_up("a")) == -2013);
  for (const std::string path : {"/v1/openOrders", "/v1/allOrders", "/v1/userTrades"})
    CHECK(b.get(path, "symbol=BTCUSDT").as_array().empty());
  CHECK(column(b.get("/v3/positionRisk"), "/positionAmt") == texts{"0.000"});
  b.exchange.pass(3s);
  CHECK(text_at(b.look_up("a"), "/result/status") == "PARTIALLY_FILLED");
}

TEST_CASE("an unfilled order is forgotten, counted from its creation; one that traded is not") {
  bench b{{{"unfilled_history_ms", 5'000}}};
  b.rest("old");
  b.fill(b.rest("traded"));
  b.exchange.pass(5s);
  CHECK(code_of(b.look_up("old")) == 0);
  b.cancel("old");
  CHECK(code_of(b.look_up("old")) == -2013);
  b.rest("young");
  b.cancel("young");
  CHECK(column(b.get("/v1/allOrders", "symbol=BTCUSDT"), "/clientOrderId") == texts{"traded", "young"});
  b.fault("forget_orders");
  CHECK(column(b.get("/v1/allOrders", "symbol=BTCUSDT"), "/clientOrderId") == texts{"traded"});
}

TEST_CASE("the income names the symbols that have traded") {
  bench b;
  CHECK(b.get("/v1/income").as_array().empty());
  b.fill(b.rest("a"));
  CHECK(column(b.get("/v1/income"), "/symbol") == texts{"BTCUSDT"});
  CHECK(b.get("/v1/income", "startTime=" + std::to_string(b.now_ms() + 1)).as_array().empty());
}

TEST_CASE("trades are listed by symbol, oldest first, from a time or an id, and have no label") {
  bench b;
  const std::string since = "&startTime=" + std::to_string(b.now_ms());
  const std::string id = b.rest("a");
  for (const std::string_view amount : {"0.001", "0.002", "0.003"})
    b.fill(id, amount);
  const auto amounts = [&b](const std::string& more) {
    return column(b.get("/v1/userTrades", "symbol=BTCUSDT&limit=2" + more), "/qty");
  };
  CHECK(amounts("") == texts{"0.002", "0.003"});
  CHECK(amounts(since) == texts{"0.001", "0.002"});
  CHECK(amounts("&fromId=" + b.updates("t").back()) == texts{"0.003"});
  CHECK(amounts("&orderId=1").empty());
  b.control("/settings", {{"lists_keep_newest", true}});
  CHECK(amounts(since) == texts{"0.002", "0.003"});
  b.fault("bad_pages");
  CHECK(amounts("&fromId=" + b.updates("t").back()) == texts{"0.001", "0.002"});
  CHECK(text_at(b.get("/v1/userTrades", "symbol=BTCUSDT"), "/0/clientOrderId") == "absent");
  CHECK(code_of(b.get("/v1/userTrades")) == -1102);
  CHECK(code_of(b.get("/v1/userTrades", "symbol=BTCUSDT&fromId=1" + since)) == -1128);
  CHECK(code_of(b.get("/v1/userTrades", "symbol=BTCUSDT&startTime=1&endTime=604800002")) == -1127);
  CHECK(code_of(b.get("/v1/userTrades", "symbol=BTCUSDT&limit=1001")) == -1130);
}

TEST_CASE("each call has its weight, and the socket's is counted apart unless it is shared") {
  for (const bool is_shared : {false, true}) {
    bench b{{{"socket_weight_is_shared", is_shared}}};
    b.exchange.pass(std::chrono::milliseconds{60'000 - b.now_ms() % 60'000});
    b.get("/v1/openOrders");
    CHECK(b.header("x-mbx-used-weight-1m") == "40");
    b.get("/v1/openOrders", "symbol=BTCUSDT");
    b.get("/v1/depth", "symbol=BTCUSDT&limit=1000");
    b.over_rest("POST", "/v1/order", "symbol=BTCUSDT&side=BUY&type=MARKET&quantity=0.01");
    CHECK(b.header("x-mbx-used-weight-1m") == "61");
    CHECK(b.header("x-mbx-order-count-10s") == "1");
    b.open("/ws-fapi/v1");
    const json placed = b.place("a");
    CHECK(column(placed.at("rateLimits"), "/count") == texts{is_shared ? "66" : "5", "2", "2"});
  }
}

TEST_CASE("too many orders get -1015 until the window ends, and cancels pass") {
  bench b{{{"orders_per_10s", 2}}};
  b.exchange.pass(std::chrono::milliseconds{10'000 - b.now_ms() % 10'000});
  b.rest("a");
  CHECK(code_of(b.modify("a", {{"price", "50001"}})) == 0);
  CHECK(code_of(b.place("b")) == -1015);
  CHECK(code_of(b.cancel("a")) == 0);
  b.exchange.pass(10s);
  b.rest("b");
}

TEST_CASE("a 429 that is heeded ends with its minute; going on bans the address, for longer each time") {
  bench b{{{"weight_per_minute", 50}, {"warnings_max", 2}, {"warning_grace_ms", 0}}};
  const auto statuses = [&b](int count) {
    b.exchange.pass(std::chrono::milliseconds{60'000 - b.now_ms() % 60'000});
    texts all;
    for (; count > 0; --count) {
      b.get("/v1/openOrders");
      all.push_back(std::to_string(b.http->status));
    }
    return all;
  };
  CHECK(statuses(2) == texts{"200", "429"});
  CHECK(b.header("retry-after") == "60");
  CHECK(statuses(6) == texts{"200", "429", "429", "429", "418", "418"});
  CHECK(b.header("retry-after") == "120");
  CHECK(text_at(b.place("a"), "/status") == "418");
  CHECK(b.open("/public/ws").status == 418);
  peer& elsewhere = b.connect("127.0.0.2");
  elsewhere.line->call(b.signed_call("GET", "/fapi/v1/openOrders"));
  b.exchange.pass(120s);
  CHECK(elsewhere.status == 200);
  CHECK(statuses(5).back() == "418");
  CHECK(b.header("retry-after") == "240");
}

TEST_CASE("requests that were under way at a 429 do not count towards a ban") {
  bench b{{{"warnings_max", 0}}};
  b.fault("rate_limit", {{"retry_after_s", 5}}, 1);
  for (int i = 0; i < 5; ++i)
    CHECK(code_of(b.get("/v1/time")) == -1003);
  CHECK(b.http->status == 429);
  b.exchange.pass(1s);
  b.get("/v1/time");
  CHECK(b.http->status == 418);
}

TEST_CASE("the fault ban gives 418 with its end, or 451 with a page that is no JSON") {
  bench b;
  b.control("/faults", {{"type", "ban"}, {"for_ms", 30'000}});
  CHECK(code_of(b.get("/v1/time")) == -1003);
  CHECK(b.header("retry-after") == "30");
  b.exchange.pass(30s);
  b.fault("ban", {{"status", 451}});
  CHECK(b.get("/v1/time").is_null());
  CHECK(b.http->status == 451);
  CHECK(b.open("/ws-fapi/v1").status == 451);
}

} // namespace cafnode::sim::binance::test
