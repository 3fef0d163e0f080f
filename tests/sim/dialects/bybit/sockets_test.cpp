#include "sim/dialects/bybit/session.hpp"
#include "tests/sim/dialects/bybit/bybit_bench.hpp"

#include <map>
#include <set>

namespace cafnode::sim::bybit::test {

namespace {

const object ping{{"op", "ping"}};

/// Lets time pass while `socket` pings each second.
void keep_pinging(bench& b, peer& socket, int seconds) {
  for (int i = 0; i < seconds; ++i) {
    b.ask(socket, ping);
    b.exchange.pass(1s - b.pause);
  }
}

using book_side = std::map<std::string, std::string>;

book_side with_levels(book_side side, const json& levels) {
  for (const json& each : levels.as_array()) {
    if (text_at(each, "/1") != "0")
      side[text_at(each, "/0")] = text_at(each, "/1");
    else
      CHECK(side.erase(text_at(each, "/0")) == 1);
  }
  return side;
}

/// By how much `u` rose from each frame to the next.
std::set<std::int64_t> steps_of(const json& frames) {
  std::set<std::int64_t> steps;
  for (std::size_t i = 1; i < frames.as_array().size(); ++i)
    steps.insert(frames.at(i).at_pointer("/data/u").as_int64() - frames.at(i - 1).at_pointer("/data/u").as_int64());
  return steps;
}

} // namespace

TEST_CASE("a login needs a signature that has not expired, and room") {
  bench b{{{"private_sockets_max", 3}}};
  peer& socket = b.open("/v5/trade");
  CHECK(code_of(b.ask(socket, b.order_request("order.create", {}))) == 10003);
  CHECK(code_of(b.ask(socket, b.login_request("sim-key", "wrong", b.now_ms() + 1'000))) == 10004);
  CHECK(code_of(b.ask(socket, b.login_request("sim-key", "sim-secret", b.now_ms()))) == 10001);
  CHECK(code_of(b.ask(socket, b.login_request("sim-key", "sim-secret", b.now_ms() + 1'000))) == 0);
  CHECK(code_of(b.ask(socket, b.login_request("sim-key", "sim-secret", b.now_ms() + 1'000))) == 20001);
  peer& fourth = b.log_in("/v5/private");
  CHECK(text_at(fourth.frames.at(0), "/ret_msg") == "Too many sessions under the same UID");
  CHECK(text_at(b.subscribe(fourth, {"order"}), "/success") == "false");
}

TEST_CASE("each kind of socket has its own pong") {
  bench b;
  CHECK(text_at(b.ask(*b.trade, ping), "/data/0").size() == 13);
  CHECK(text_at(b.ask(*b.stream, ping), "/args/0").size() == 13);
  const json linear = b.ask(b.open("/v5/public/linear"), ping);
  CHECK(texts{text_at(linear, "/op"), text_at(linear, "/ret_msg"), text_at(linear, "/req_id")} ==
        texts{"ping", "pong", ""});
  CHECK(text_at(b.ask(b.open("/v5/public/spot"), ping), "/req_id") == "absent");
  b.fault("ignore_test");
  CHECK(b.ask(*b.trade, ping).is_null());
}

TEST_CASE("a reqId comes back as it was, and serves once") {
  bench b;
  object request = b.order_request("order.create", {});
  request["reqId"] = "a\"b";
  CHECK(text_at(b.ask(*b.trade, request), "/reqId") == "a\"b");
  CHECK(code_of(b.ask(*b.trade, request)) == 20006);
  request["reqId"] = std::string(37, 'a');
  CHECK(code_of(b.ask(*b.trade, request)) == 10001);
  CHECK(b.audited("order_placed") == 1);
}

TEST_CASE("a socket remembers a bounded number of request ids") {
  session state;
  for (std::size_t i = 0; i <= session::request_ids_max; ++i)
    state.use_request_id(std::to_string(i));
  CHECK_FALSE(state.use_request_id("1"));
  CHECK(state.use_request_id("0"));
}

TEST_CASE("what is no request is refused, and the socket stays") {
  bench b;
  for (const std::string& text :
       texts{"{", "[]", R"({"op":7})", R"({"op":"auth","args":[1,2,3]})", R"({"op":"nothing"})",
             R"({"op":"order.create"})", R"({"op":"subscribe","args":[1]})", std::string(100'000, ' ')}) {
    CHECK(code_of(b.ask(*b.trade, json(text))) != 0);
    CHECK(text_at(b.ask(b.open("/v5/private"), json(text)), "/success") == "false");
  }
  CHECK(code_of(b.create()) == 0);
  CHECK(b.open("/v5/public/option").status == 404);
  CHECK(b.open("/v5/trade?max_active_time=5s").status == 400);
}

TEST_CASE("a private topic can be had by category, and shows only its own account") {
  bench b;
  peer& spot = b.log_in("/v5/private");
  peer& other = b.log_in("/v5/private", "sim-key-1");
  CHECK(text_at(b.subscribe(spot, {"order", "order.spot"}), "/success") == "false");
  b.subscribe(spot, {"order.spot"});
  b.subscribe(other, {"order"});
  b.place("linear");
  b.place("spot", {{"category", "spot"}});
  CHECK(column(spot.rows("order.spot"), "/orderLinkId") == texts{"spot"});
  CHECK(column(b.stream->rows("order"), "/category") == texts{"linear", "spot"});
  CHECK(other.rows("order").as_array().empty());
}

TEST_CASE("an idle socket is cut at the next scan") {
  bench b;
  peer& idle = b.open("/v5/private?max_active_time=30s");
  peer& busy = b.open("/v5/private?max_active_time=30s");
  keep_pinging(b, busy, 29);
  CHECK_FALSE(idle.has_ended);
  keep_pinging(b, busy, 32);
  CHECK(idle.has_ended);
  CHECK_FALSE(busy.has_ended);
  CHECK_FALSE(b.trade->has_ended);
}

TEST_CASE("a restarting trade service answers 10019, and a new socket works") {
  bench b;
  b.fault("maintenance", {{"how", "restart"}});
  CHECK(code_of(b.create()) == 10019);
  b.trade = &b.log_in("/v5/trade");
  CHECK(code_of(b.create()) == 0);
}

TEST_CASE("the faults of every venue work") {
  bench b;
  for (const auto& each : std::map<std::string, int>{{"rate_limit", 10006}, {"reject_next", 10429}}) {
    b.fault(each.first, {}, 1);
    CHECK(code_of(b.create()) == each.second);
  }
  b.fault("refuse_auth", {}, 1);
  CHECK(code_of(b.log_in("/v5/trade").frames.at(0)) == 10003);
  b.fault("drop_acks", {}, 1);
  CHECK(b.create().is_null());
  b.fault("duplicate_events", {}, 1);
  b.place("twice");
  b.fault("lose_events", {}, 1);
  b.place("never");
  CHECK(column(b.stream->rows("order"), "/orderLinkId") == texts{"", "twice", "twice"});
  b.fault("settlement");
  CHECK(code_of(b.create()) == 110063);
  b.fault("maintenance");
  CHECK(code_of(b.get(realtime)) == 10016);
  b.fault("clock_offset", {{"ms", 60'000}});
  CHECK(code_of(b.create()) == 10002);
}

TEST_CASE("DCP is only for accounts that have it") {
  bench b{{{"dcp_accounts", "sim-key-1"}}};
  CHECK(text_at(b.get("/v5/account/query-dcp-info"), "/result/dcpInfos") == "[]");
  CHECK(code_of(b.post("/v5/order/disconnected-cancel-all", {{"product", "DERIVATIVES"}, {"timeWindow", 3}})) == 10005);
  b.subscribe(*b.stream, {"dcp.future"});
  b.place("a");
  b.exchange.pass(60s);
  CHECK(b.statuses() == texts{"New"});
}

TEST_CASE("DCP fires when the last of its sockets has been silent for the window") {
  bench b{{{"dcp_accounts", "sim-key-1, sim-key"}, {"dcp_cancel_every_ms", 2'000}}};
  CHECK(code_of(b.post("/v5/order/disconnected-cancel-all", {{"product", "DERIVATIVES"}, {"timeWindow", 3}})) == 0);
  CHECK(text_at(b.get("/v5/account/query-dcp-info"), "/result/dcpInfos/1/timeWindow") == "10");
  peer& first = b.log_in("/v5/private");
  peer& second = b.log_in("/v5/private");
  b.subscribe(first, {"dcp.future"});
  b.subscribe(second, {"dcp.future"});
  b.place("a");
  b.place("b");
  b.place("spot", {{"category", "spot"}});
  first.line->cut();
  keep_pinging(b, second, 20);
  CHECK(b.audited("order_cancelled") == 0);
  SUBCASE("at once") {}
  SUBCASE("or late") {
    b.fault("late_cod", {{"ms", 5'000}});
    keep_pinging(b, *b.stream, 5);
    CHECK(b.audited("order_cancelled") == 0);
  }
  keep_pinging(b, *b.stream, 3); // this socket has not subscribed
  CHECK(b.audited("order_cancelled") == 1);
  b.exchange.pass(10s);
  CHECK(column(b.list(history), "/cancelType") == texts(2, "CancelByDCP"));
  CHECK(b.audited("order_cancelled") == 2);
}

TEST_CASE("an open socket may hold DCP off without pings") {
  bench b{{{"dcp_accounts", "all"}, {"dcp_needs_pings", false}}};
  b.subscribe(*b.stream, {"dcp.future"});
  b.place("a");
  b.exchange.pass(30s);
  CHECK(b.audited("order_cancelled") == 0);
  b.stream->line->cut();
  b.exchange.pass(11s);
  CHECK(b.audited("order_cancelled") == 1);
}

TEST_CASE("a snapshot and its deltas add up to the book") {
  bench b{{}, 100};
  peer& socket = b.open("/v5/public/linear");
  b.subscribe(socket, {"orderbook.50.BTCUSDT"});
  b.exchange.pass(5'020ms); // to between two ticks of the market
  b.pause = 2ms;
  const json whole = b.get("/v5/market/orderbook?category=linear&symbol=BTCUSDT&limit=50").at("result");
  const json frames = socket.frames_of("orderbook.50.BTCUSDT");
  REQUIRE(frames.as_array().size() > 40);
  CHECK(steps_of(frames) == std::set<std::int64_t>{1});
  for (const char* side : {"a", "b"}) {
    book_side built;
    for (const json& each : frames.as_array())
      built = with_levels(built, each.at("data").at(side));
    CHECK(built == with_levels({}, whole.at(side)));
  }
}

TEST_CASE("a book may skip an update, count in larger steps, or start again") {
  bench b{{}, 100};
  peer& socket = b.open("/v5/public/inverse");
  b.subscribe(socket, {"orderbook.50.BTCUSD"});
  SUBCASE("gap") {
    b.fault("gap", {}, 1);
  }
  SUBCASE("steps") {
    b.control("/settings", {{"book_u_step_max", 2}});
  }
  b.exchange.pass(3s);
  CHECK(steps_of(socket.frames_of("orderbook.50.BTCUSD")) == std::set<std::int64_t>{1, 2});
  socket.frames.clear();
  b.fault("gap", {{"how", "restart"}}, 1);
  b.exchange.pass(1s);
  CHECK(texts{text_at(socket.frames.at(0), "/type"), text_at(socket.frames.at(0), "/data/u")} ==
        texts{"snapshot", "1"});
}

TEST_CASE("a gap waits for a book of deltas, and level 1 does not use it up") {
  bench b{{}, 100};
  peer& socket = b.open("/v5/public/inverse");
  b.subscribe(socket, {"orderbook.1.BTCUSD"});
  b.fault("gap", {}, 1);
  b.exchange.pass(4s);
  REQUIRE(socket.frames_of("orderbook.1.BTCUSD").as_array().size() > 1);
  b.subscribe(socket, {"orderbook.50.BTCUSD"});
  b.exchange.pass(3s);
  CHECK(steps_of(socket.frames_of("orderbook.50.BTCUSD")) == std::set<std::int64_t>{1, 2});
}

TEST_CASE("a ticker's delta has only what changed, and level 1 has snapshots only") {
  bench b;
  peer& socket = b.open("/v5/public/linear");
  CHECK(text_at(b.subscribe(socket, {"tickers.BTCUSD"}), "/success") == "false");
  b.subscribe(socket, {"tickers.BTCUSDT", "orderbook.1.BTCUSDT", "publicTrade.BTCUSDT"});
  const std::string id = b.place("a");
  CHECK(text_at(socket.frames_of("tickers.BTCUSDT"), "/1/data") ==
        R"({"symbol":"BTCUSDT","bid1Price":"50000.0","bid1Size":"0.01"})");
  b.exchange.pass(3s);
  CHECK(column(socket.frames_of("orderbook.1.BTCUSDT"), "/type") == texts(3, "snapshot"));
  b.fill(id);
  CHECK(column(socket.rows("publicTrade.BTCUSDT"), "/i") == texts{text_at(b.stream->rows("execution"), "/0/execId")});
}

} // namespace cafnode::sim::bybit::test
