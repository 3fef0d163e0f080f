#include "tests/sim/dialects/bybit/bybit_bench.hpp"

namespace cafnode::sim::bybit::test {

TEST_CASE("an order is only taken; the stream tells what becomes of it") {
  bench b;
  const std::string id = b.place("a");
  CHECK(code_of(b.amend({{"orderId", id}, {"price", "50001"}})) == 0);
  CHECK(code_of(b.amend({{"orderId", id}, {"price", "50001"}})) == 10001);
  b.fill(id, "0.004");
  CHECK(text_at(b.cancel("a"), "/data/orderId") == id);
  CHECK(b.statuses() == texts{"New", "New", "PartiallyFilled", "Cancelled"});
  CHECK(text_at(b.stream->rows("order"), "/3/cancelType") == "CancelByUser");
  CHECK(text_at(b.stream->rows("order"), "/3/cumExecFee") == "0.0400008");
  CHECK(column(b.stream->rows("execution"), "/leavesQty") == texts{"0.006"});
  CHECK(column(b.stream->rows("position"), "/entryPrice") == texts{"50001"});
  CHECK(code_of(b.cancel("a")) == 110001);
}

TEST_CASE("events may come before the answer") {
  for (const int percent : {0, 100}) {
    bench b{{{"events_before_reply_percent", percent}}};
    b.pause = 2ms;
    b.place("a");
    CHECK(b.statuses().size() == (percent == 0 ? 0U : 1U));
  }
}

TEST_CASE("the end of a connection cancels nothing") {
  bench b;
  b.place("a");
  b.trade->line->cut();
  b.stream->line->cut();
  b.exchange.pass(60s);
  CHECK(column(b.list(realtime), "/orderLinkId") == texts{"a"});
}

TEST_CASE("bad orders are refused with Bybit's codes") {
  bench b{{{"open_orders_max", 1}}};
  const std::vector<std::pair<object, int>> cases{{{{"qty", "0.001"}, {"price", "100"}}, 110094},
                                                  {{{"qty", "0.0015"}}, 10001},
                                                  {{{"qty", 1}}, 10001},
                                                  {{{"qty", "92233720368"}}, 10001},
                                                  {{{"price", "92233720368"}}, 110003},
                                                  {{{"price", "50000.01"}}, 10001},
                                                  {{{"price", "70000"}}, 110003},
                                                  {{{"qty", "1000"}}, 110007},
                                                  {{{"reduceOnly", true}}, 110017},
                                                  {{{"symbol", "NOSUCH"}}, 10001},
                                                  {{{"side", "buy"}}, 10001},
                                                  {{{"orderLinkId", "a\"b"}}, 10001},
                                                  {{{"orderLinkId", std::string(37, 'a')}}, 10001},
                                                  {{{"category", "option"}}, 10404},
                                                  {{{"triggerPrice", "1"}}, 10001},
                                                  {{{"category", "spot"}, {"qty", "0.00001"}}, 170140}};
  for (const auto& each : cases)
    CHECK_MESSAGE(code_of(b.create(each.first)) == each.second, text_at(each.first, ""));
  CHECK(b.audited("order_placed") == 0);
  b.place("a");
  CHECK(code_of(b.create()) == 110020);
}

TEST_CASE("a label stays used for as long as the setting says") {
  bench b{{{"label_memory_ms", 5'000}}};
  b.fault("hold_orders", {{"ms", 500}}, 1);
  b.place("a");
  CHECK(code_of(b.create({{"orderLinkId", "a"}})) == 110072); // the first is not in the engine yet
  b.exchange.pass(10s);
  CHECK(code_of(b.create({{"orderLinkId", "a"}, {"category", "spot"}})) == 170141);
  b.cancel("a");
  CHECK(code_of(b.create({{"orderLinkId", "a"}})) == 110072);
  SUBCASE("then it is free") {
    b.exchange.pass(5s);
  }
  SUBCASE("or a restart frees it") {
    b.fault("forget_orders", {{"labels", true}});
  }
  CHECK(code_of(b.create({{"orderLinkId", "a"}})) == 0);
}

TEST_CASE("a used label may be taken, and rejected by the engine") {
  bench b{{{"gateway_checks_label", false}}};
  b.place("a");
  b.place("a");
  CHECK(column(b.stream->rows("order"), "/rejectReason") == texts{"EC_NoError", "EC_DuplicatedClOrdID"});
  b.cancel("a");
  CHECK(b.list(realtime).as_array().empty());
}

TEST_CASE("an order that is held beyond its window reaches the book unless the engine checks") {
  for (const bool checks : {false, true}) {
    bench b{{{"engine_checks_window", checks}}};
    CHECK(code_of(b.ask(*b.trade, b.order_request("order.create", {}, 1'000))) == 10002);
    CHECK(code_of(b.ask(*b.trade, b.order_request("order.create", {}, -1'001))) == 10002);
    CHECK(b.audited("request_expired") == 2);
    b.fault("hold_orders", {{"ms", 3'000}}, 1);
    b.place("a");
    CHECK(b.list(realtime).as_array().empty());
    b.exchange.pass(3s);
    CHECK(b.statuses() == texts{checks ? "Rejected" : "New"});
  }
}

TEST_CASE("a cancel follows a held order, or finds nothing") {
  for (const bool follows : {true, false}) {
    bench b{{{"cancel_follows_orders", follows}}};
    b.fault("hold_orders", {{"ms", 1'000}}, 1);
    b.place("a");
    CHECK(code_of(b.cancel("a")) == (follows ? 0 : 110001));
    b.exchange.pass(1s);
    CHECK(b.statuses() == (follows ? texts{"New", "Cancelled"} : texts{"New"}));
  }
}

TEST_CASE("at most 64 requests wait for a held order") {
  bench b{{{"credits", false}}};
  b.fault("hold_orders", {{"ms", 60'000}}, 1);
  b.place("a");
  for (int i = 0; i < 64; ++i)
    REQUIRE(code_of(b.cancel("a")) == 0);
  CHECK(code_of(b.cancel("a")) == 110079);
}

TEST_CASE("an unknown outcome may hide an order, and one that was dropped leaves its label free") {
  bench b;
  b.fault("unknown_outcome", {{"code", 10016}}, 1);
  CHECK(code_of(b.create({{"orderLinkId", "a"}})) == 10016);
  b.fault("unknown_outcome", {{"code", 10000}, {"execute", false}}, 1);
  CHECK(code_of(b.create({{"orderLinkId", "b"}})) == 10000);
  CHECK(column(b.list(realtime), "/orderLinkId") == texts{"a"});
  CHECK(code_of(b.create({{"orderLinkId", "b"}})) == 0);
}

TEST_CASE("a crossing post-only order is taken, then cancelled") {
  for (const bool rejects : {false, true}) {
    bench b{{{"post_only_is_rejected", rejects}}};
    b.place("ask", {{"side", "Sell"}, {"price", "60000"}});
    b.place("a", {{"price", "60000"}, {"timeInForce", "PostOnly"}});
    CHECK(b.statuses() == texts{"New", rejects ? "Rejected" : "Cancelled"});
    CHECK(text_at(b.stream->rows("order"), "/1/rejectReason") == "EC_PostOnlyWillTakeLiquidity");
  }
}

TEST_CASE("a crossing post-only amend cancels the order or leaves it as it was") {
  for (const bool cancels : {false, true}) {
    bench b{{{"crossing_amend_cancels", cancels}}};
    b.place("ask", {{"side", "Sell"}, {"price", "60000"}});
    b.place("a", {{"timeInForce", "PostOnly"}});
    CHECK(code_of(b.amend({{"orderLinkId", "a"}, {"price", "60000"}})) == 0);
    CHECK(b.statuses() == texts{"New", "New", cancels ? "Cancelled" : "New"});
    CHECK(text_at(b.stream->rows("order"), "/2/rejectReason") == "EC_PostOnlyWillTakeLiquidity");
  }
}

TEST_CASE("an amend may fail after it was taken, told or not") {
  for (const bool is_told : {false, true}) {
    bench b{{{"failed_amend_is_told", is_told}}};
    b.place("a");
    b.fault("fail_edits");
    CHECK(code_of(b.amend({{"orderLinkId", "a"}, {"price", "50001"}})) == 0);
    CHECK(column(b.stream->rows("order"), "/price") == texts(is_told ? 2 : 1, "50000.0"));
  }
}

TEST_CASE("an amend's quantity includes the fills or not") {
  for (const bool includes : {false, true}) {
    bench b{{{"amend_qty_includes_fills", includes}}};
    b.fill(b.place("a"), "0.004");
    CHECK(code_of(b.amend({{"orderLinkId", "a"}, {"qty", "0.005"}})) == 0);
    CHECK(column(b.list(realtime), "/leavesQty") == texts{includes ? "0.001" : "0.005"});
  }
}

TEST_CASE("a cancel that loses against a fill brings a second Filled") {
  for (const bool twice : {false, true}) {
    bench b{{{"double_filled", twice}}};
    const std::string id = b.place("a");
    b.fault("hold_orders", {{"ms", 500}}, 1);
    CHECK(code_of(b.cancel("a")) == 0);
    b.fill(id);
    b.exchange.pass(1s);
    CHECK(b.statuses() == (twice ? texts{"New", "Filled", "Filled"} : texts{"New", "Filled"}));
    CHECK(text_at(b.stream->rows("order"), "/2/rejectReason") == (twice ? "EC_OrigClOrdIDDoesNotExist" : "absent"));
  }
}

TEST_CASE("two symbols may have one order id") {
  bench b{{{"shared_order_ids", true}}};
  const std::string id = b.place("btc");
  REQUIRE(b.place("eth", {{"symbol", "ETHUSDT"}, {"price", "2000"}}) == id);
  b.ask(*b.trade, b.order_request("order.cancel", {{"symbol", "ETHUSDT"}, {"orderId", id}}));
  CHECK(column(b.list(realtime), "/orderLinkId") == texts{"btc"});
}

TEST_CASE("cancel-all needs a scope, and keeps to it") {
  bench b;
  b.place("usdt");
  b.place("usdc", {{"symbol", "BTCPERP"}});
  b.place("spot", {{"category", "spot"}});
  CHECK(code_of(b.post("/v5/order/cancel-all", {{"category", "linear"}})) == 10001);
  const json answer = b.post("/v5/order/cancel-all", {{"category", "linear"}, {"settleCoin", "USDT"}});
  CHECK(column(answer.at_pointer("/result/list"), "/orderLinkId") == texts{"usdt"});
  CHECK(b.audited("order_cancelled") == 1);
}

TEST_CASE("hedge mode has two positions, and refuses one-way orders") {
  bench b;
  SUBCASE("by a fault") {
    b.fault("hedge_mode");
  }
  SUBCASE("by the account") {
    CHECK(code_of(b.post("/v5/position/switch-mode", {{"category", "linear"}, {"coin", "USDT"}, {"mode", 3}})) == 0);
  }
  CHECK(text_at(b.create(), "/retMsg") == "position idx not match position mode");
  CHECK(b.list("/v5/position/list?category=linear&settleCoin=USDT").as_array().empty());
  b.fill(b.place("long", {{"positionIdx", 1}}));
  b.fill(b.place("short", {{"positionIdx", 2}, {"side", "Sell"}, {"price", "61000"}}));
  CHECK(column(b.list(positions), "/positionIdx") == texts{"1", "2"});
  CHECK(column(b.list(positions), "/side") == texts{"Buy", "Sell"});
}

TEST_CASE("funding looks like a fill of the whole position, which only a liquidation closes") {
  bench b;
  b.fill(b.place("a"));
  SUBCASE("on demand") {
    b.fault("funding");
  }
  SUBCASE("on time") {
    b.control("/settings", {{"funding_every_ms", 60'000}});
    b.exchange.pass(60s);
  }
  CHECK(column(b.list(positions), "/size") == texts{"0.01"});
  CHECK(text_at(b.list(executions), "/0/execFee") == "0.06");
  b.fault("liquidate");
  CHECK(column(b.list(positions), "/size") == texts{"0"});
  CHECK(column(b.stream->rows("execution"), "/execType") == texts{"Trade", "Funding", "BustTrade"});
  CHECK(column(b.stream->rows("execution"), "/execQty") == texts(3, "0.01"));
}

TEST_CASE("the same calls give the same frames and the same audit log") {
  const auto run = [] {
    bench b{{{"shuffle_ms", 5}}, 100};
    b.place("a", {{"orderType", "Market"}});
    b.place("b", {{"price", "59999"}});
    b.exchange.pass(5s);
    REQUIRE(b.audited("order_filled") > 0);
    return b.exchange.audit() + text_at(b.stream->frames_of("order"), "");
  };
  CHECK(run() == run());
}

TEST_CASE("a batch of cancels has a limit of its own, counted by orders, and a result for each order") {
  bench b{{{"orders_per_second", 3}}};
  b.pause = 20ms;
  for (const auto* label : {"a", "b", "c"})
    b.place(label);
  boost::json::array rows;
  for (const auto* label : {"a", "x", "b", "c"})
    rows.push_back(object{{"symbol", "BTCUSDT"}, {"orderLinkId", label}});
  const json answer = b.ask(*b.trade, b.order_request("order.cancel-batch", {{"request", rows}}));
  CHECK(code_of(answer) == 0);
  CHECK(column(answer.at_pointer("/retExtInfo/list"), "/code") == texts{"0", "110001", "0", "10006"});
  CHECK(code_of(b.cancel("c")) == 0);
  CHECK(std::ranges::count(b.statuses(), "Cancelled") == 3);
  CHECK(code_of(b.ask(*b.trade, b.order_request("order.cancel-batch", {}))) == 10001);
}

} // namespace cafnode::sim::bybit::test
