#include "actors/venues/bybit/encode.hpp"
#include "tests/actors/venues/bybit_rig.hpp"

namespace cafnode::test::bybit_rig {

TEST_CASE("bybit: the lanes follow the login") {
  CHECK(bybit::make_machine(watching({}, bybit_category::inverse))->lanes().at(0).path == "/v5/public/inverse");
  CHECK(bybit::make_machine(trading())->lanes().at(1).path == "/v5/trade");
  auto config = trading();
  config.follows_orders = false;
  config.cancel_on_disconnect = true;
  rig reader{config};
  reader.log_in();
  CHECK(reader.venue->lanes().size() == 1);
  CHECK(reader.is_resumed());
  CHECK(reader.asked.empty());
  CHECK(reader.sent[0].size() == 1);
  CHECK(reader.place() == 0);
  CHECK(reader.venue->read("/v5/user/query-api", "{}", reader.now, reader) != 0);
  CHECK(reader.answer(R"({"id":"9","userID":4711})") == "/v5/user/query-api");
  CHECK(find_venue("bybit")->account.id_in(reader.shown) == "4711");
}

TEST_CASE("bybit: time, then login, then the subscription beside the checks") {
  rig one;
  CHECK(one.sent.empty());
  CHECK(one.answer("{}") == "/v5/market/time");
  one.feed(0, R"({"success":true,"op":"auth"})");
  CHECK(one.sent[0].size() == 1);
  CHECK(one.venue->list_open_orders(one.now, one) == 0);
  one.feed(1, R"({"retCode":20001,"op":"auth"})");
  CHECK(has(one.sent[0].at(1), R"(["order.linear","execution.linear","position.linear"])"));
  REQUIRE(one.asked.size() == 3);
  while (!one.asked.empty())
    one.answer(page(""));
  CHECK(!one.is_resumed());
  CHECK(has(one.venue->why_no_orders(one.now.steady), "the subscription"));
  one.confirm(1);
  CHECK(one.is_resumed());
  CHECK(one.venue->traffic().sent == one.venue->setup_cost());
  CHECK(one.venue->traffic().answered == one.venue->setup_cost());
}

TEST_CASE("bybit: signatures") {
  CHECK(has(bybit::write_login(trading(), 1'662'350'400'000),
            R"(["key",1662350400000,"d7ca36fea9ef1287007fd4b15af961e91d419a3d3f3ccbdf23585170ac116cd4"])"));
  const auto signature = [](const rest::call& what) {
    return bybit::write_http(what, trading(), {1000, 5000}).headers.back().second;
  };
  CHECK(signature({"/v5/x", "a=1"}) == "ea12ed2bfcfdcffca3545cf7eaaad2eabbc7096a8e0a20b0b88debf77e5ac5e6");
  CHECK(signature({"/v5/x", "", "{}"}) == "a1720efce51400a7551dbf2cf3206f1fce9528cc8f51c595f92627d80fa642e6");
}

TEST_CASE("bybit: a clock that is off is told once, and dates nothing") {
  for (const auto ahead : {-90s, 90s}) {
    rig one{trading(), ahead};
    one.log_in();
    CHECK(has(one.sent[0].at(0), std::to_string(start_ms + 29'999)));
    one.answer(page(""));
    CHECK(has(one.take<upkeep_failed>().text, ahead > 0s ? "90000 ms ahead of" : "90000 ms behind"));
    CHECK(!one.ended);
  }
  rig slow;
  slow.now = slow.now + 3s;
  slow.exchange_step_ms = -3000;
  slow.answer("{}");
  CHECK(slow.all<upkeep_failed>().empty());
}

TEST_CASE("bybit: a wrong key is refused with its cause") {
  for (const int code : {10003, 10004, 10005, 10010, 10016}) {
    rig one;
    one.answer("{}");
    one.feed(1, R"({"op":"auth","retMsg":"no origin_string[key]","retCode":)" + std::to_string(code) + "}");
    CHECK(one.ended == (code == 10016 ? give_up::unavailable : give_up::refused));
    CHECK(has(one.end_text, "trade lane: " + std::to_string(code)));
    CHECK(!has(one.end_text, "[key]"));
  }
  rig one;
  one.answer("{}");
  one.feed(0, R"({"op":"auth","success":false,"ret_msg":"Params Error"})");
  CHECK(one.ended == give_up::refused);
  CHECK(has(one.end_text, "Params Error; check client_id"));
}

TEST_CASE("bybit: too many sessions are no wrong key") {
  rig one;
  one.answer("{}");
  one.feed(1, R"({"op":"auth","retCode":10003,"retMsg":"Too many sessions under the same UID"})");
  CHECK(one.ended == give_up::unavailable);
}

TEST_CASE("bybit: 403 at set-up is a ban, and nothing more is asked") {
  rig one;
  one.reply({0, 403, "<html>"});
  one.pass(1min);
  CHECK(one.ended == give_up::banned);
  CHECK(one.retry_after == 10min);
  CHECK(one.asked.empty());
}

TEST_CASE("bybit: a later 403 fails its query, and cancels still leave") {
  rig one;
  one.go_live();
  one.venue->list_balances(one.now, one);
  one.reply({0, 403, "<html>"});
  CHECK(has(one.take<request_failed>().text, "banned this outgoing address"));
  one.pass(1min);
  CHECK(one.asked.empty());
  one.venue->cancel_order({"BTCUSDT", "o1", ""}, one.now, one);
  CHECK(has(one.sent[1].at(0), "order.cancel"));
}

TEST_CASE("bybit: a set-up that is not answered says where it stands") {
  rig one;
  SUBCASE("garbage") {
    one.reply({0, 200, "<html>"});
    CHECK((!one.ended && one.sent[0].size() == 1)); // it logs in by its own clock
    CHECK(has(one.venue->why_no_orders(one.now.steady), "no JSON"));
  }
  SUBCASE("silence") {
    one.answer("{}");
    one.feed(0, R"({"success":true,"op":"auth"})");
    one.pass(7s);
    CHECK(one.ended == give_up::unavailable);
    CHECK(has(one.end_text, "login of the trade lane"));
  }
}

TEST_CASE("bybit: hedge mode is refused wherever it shows") {
  const std::string flat = R"({"symbol":"BTCUSDT","side":"","size":"0","positionIdx":1})";
  rig one;
  SUBCASE("at set-up") {
    one.log_in();
    one.answer(page(""));
    one.answer(page(""));
    CHECK(has(one.answer(page(flat)), "symbol=BTCUSDT"));
  }
  SUBCASE("in a position") {
    one.go_live();
    one.push("position.linear", flat);
  }
  SUBCASE("in an order") {
    one.go_live();
    one.push("order.linear", order_row({{"positionIdx", "=2"}}));
  }
  CHECK(one.ended == give_up::refused);
  CHECK(has(one.end_text, "BTCUSDT is in hedge mode"));
}

TEST_CASE("bybit: hedge mode in a symbol that is not traded stops nothing, and is told once") {
  rig one;
  one.go_live();
  one.push("position.linear", R"({"symbol":"DOGEUSDT","side":"Buy","size":"100","positionIdx":1})");
  one.push("order.linear", order_row({{"symbol", "DOGEUSDT"}, {"positionIdx", "=2"}}));
  CHECK(!one.ended);
  CHECK(one.all<position_changed>().empty());
  CHECK(has(one.take<upkeep_failed>().text, "DOGEUSDT is in hedge mode"));
}

TEST_CASE("bybit: a session that has orders to cancel gets through its set-up in hedge mode") {
  rig one;
  one.has_orders = true;
  one.log_in();
  one.confirm(1);
  one.answer(page(""));
  one.answer(page(""));
  one.answer(page(R"({"symbol":"BTCUSDT","side":"","size":"0","positionIdx":1})"));
  CHECK(!one.ended);
  CHECK(one.is_resumed());
}

TEST_CASE("bybit: DCP must be confirmed, and sets the pace of pings") {
  for (const std::string product : {"SPOT", "DERIVATIVES"}) {
    auto config = trading(bybit_category::spot);
    config.cancel_on_disconnect = true;
    rig one{config};
    one.log_in();
    CHECK(has(one.sent[0].at(1), "dcp.spot"));
    one.confirm(1);
    CHECK(!one.is_resumed());
    one.answer(R"({"dcpInfos":[{"dcpStatus":"ON","timeWindow":"6","product":")" + product + "\"}]}");
    one.pass(2s);
    CHECK(one.is_resumed() == (product == "SPOT"));
    CHECK(one.all<test_requested>().size() == (product == "SPOT" ? 1U : 0U));
    CHECK(has(one.end_text, "set cancel_on_disconnect: false") == (product != "SPOT"));
  }
}

TEST_CASE("bybit: pings go through the owner, and a silent lane is named") {
  rig one;
  one.go_live();
  one.pass(10s);
  one.take<test_requested>();
  CHECK(one.sent.empty());
  one.venue->answer_heartbeat(one.now, one);
  CHECK(one.sent[0] == one.sent[1]);
  one.pass(40ms);
  one.feed(0, R"({"op":"pong","args":["1"]})");
  CHECK(one.take<heartbeat_acknowledged>().round_trip == 40ms);
  SUBCASE("it stays silent") {
    one.pass(7s);
    CHECK(one.end_text == "the trade lane does not answer pings");
  }
  SUBCASE("the process was stopped") {
    one.now = one.now + 1min;
    one.venue->tick(one.now, one);
    one.feed(1, R"({"retCode":0,"op":"pong","data":["1"]})");
    one.pass(7s);
    CHECK(!one.ended);
  }
}

TEST_CASE("bybit: garbage is told, and too much of it ends the connection") {
  rig one;
  one.go_live();
  for (int i = 0; i < 30; ++i)
    one.feed(0, R"({"op":"tomorrow"})");
  CHECK(!one.ended);
  CHECK(one.all<protocol_fault>().size() == 30);
  for (int i = 0; i < 21; ++i)
    one.feed(0, R"({"topic":"order","data":[)");
  CHECK(has(one.end_text, "no JSON"));
}

} // namespace cafnode::test::bybit_rig
