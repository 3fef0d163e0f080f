#include "tests/sim/dialects/binance/binance_bench.hpp"

namespace cafnode::sim::binance::test {

TEST_CASE("the answer tells the outcome, and the stream each step") {
  bench b;
  const std::string id = b.rest("a");
  CHECK(text_at(b.modify("a", {{"price", "50001"}, {"modifyId", 7}}), "/result/modifyId") == "7");
  CHECK(code_of(b.modify("a", {{"price", "50001"}})) == -5027);
  CHECK(code_of(b.modify("a", {{"reduceOnly", true}})) == -5047);
  CHECK(code_of(b.modify("a", {{"side", "SELL"}})) == -1117);
  b.fill(id, "0.004");
  const json cancelled = b.cancel("a");
  CHECK(text_at(cancelled, "/result/executedQty") == "0.004");
  CHECK(text_at(cancelled, "/result/avgPrice") == "absent");
  CHECK(b.updates("x") == texts{"NEW", "AMENDMENT", "TRADE", "CANCELED"});
  CHECK(b.updates("X") == texts{"NEW", "NEW", "PARTIALLY_FILLED", "CANCELED"});
  CHECK(b.updates("n") == texts{"0", "0", "0.0400008", "0"});
  CHECK(b.updates("M") == texts{"absent", "7", "absent", "absent"});
  CHECK(column(b.stream->frames_of("ACCOUNT_UPDATE"), "/a/P/0/ep") == texts{"50001"});
  CHECK(code_of(b.cancel("a")) == -2011);
  CHECK(code_of(b.modify("a", {})) == -2013);
}

TEST_CASE("an answer comes once, whether its events come before it, after it or twice") {
  for (const int percent : {0, 100}) {
    bench b{{{"events_before_reply_percent", percent}, {"engine_delay_ms", 0}}};
    b.trade->frames.clear();
    b.fault("duplicate_events");
    b.rest("a");
    CHECK(b.trade->frames.size() == 1);
    CHECK(b.updates("x") == texts{"NEW", "NEW"});
  }
}

TEST_CASE("a market order can have a lower maximum than a limit order, as the list says") {
  bench b{{{"market_lots_max", 5}}};
  CHECK(text_at(b.get("/v1/exchangeInfo"), "/symbols/0/filters/2/maxQty") == "0.005");
  CHECK(code_of(b.send("order.place",
                       {{"symbol", "BTCUSDT"}, {"side", "BUY"}, {"type", "MARKET"}, {"quantity", "0.006"}})) == -4005);
  CHECK(code_of(b.place("a")) == 0);
}

TEST_CASE("bad orders are refused with Binance's codes") {
  bench b{{{"open_orders_max", 1}}};
  const std::vector<std::pair<object, int>> cases{{{{"quantity", "0.001"}, {"price", "100"}}, -4164},
                                                  {{{"quantity", "0.0015"}}, -4023},
                                                  {{{"quantity", "0"}}, -4003},
                                                  {{{"quantity", "much"}}, -1102},
                                                  {{{"quantity", "92233720368"}}, -4005},
                                                  {{{"price", "92233720368"}}, -4016},
                                                  {{{"price", "50000.01"}}, -4014},
                                                  {{{"side", "SELL"}}, -4024},
                                                  {{{"quantity", "1000"}}, -2019},
                                                  {{{"reduceOnly", "true"}}, -2022},
                                                  {{{"symbol", "NOSUCH"}}, -1121},
                                                  {{{"side", "buy"}}, -1117},
                                                  {{{"newClientOrderId", "a\"b"}}, -4015},
                                                  {{{"newClientOrderId", std::string(37, 'a')}}, -4015},
                                                  {{{"type", "STOP"}}, -4120},
                                                  {{{"type", "MARKET"}}, -1106},
                                                  {{{"timeInForce", "GTD"}}, -1115},
                                                  {{{"timeInForce", "FOK"}}, -5021},
                                                  {{{"positionSide", "LONG"}}, -4061}};
  for (const auto& each : cases)
    CHECK_MESSAGE(code_of(b.place("a", each.first)) == each.second, text_at(each.first, ""));
  CHECK(b.audited("order_placed") == 0);
  b.rest("a");
  CHECK(code_of(b.place("b")) == -2025);
  b.rest("b", {{"symbol", "BTCUSDC"}});
}

TEST_CASE("what is no request gets an error, and the socket goes on") {
  bench b;
  for (const std::string_view text : {"{", "[]", "7", R"({"method":7})", R"({"id":1,"method":"time"})",
                                      R"({"id":1,"method":"order.place","params":[]})"})
    CHECK(text_at(b.ask(*b.trade, json(text)), "/status") == "400");
  CHECK(code_of(b.get("/v1/depth", "symbol=%ff")) == -1100);
  CHECK(code_of(b.get("/v1/nothing")) == -5000);
  b.rest("a");
}

TEST_CASE("two symbols give the same order id and trade id") {
  bench b;
  const std::string id = b.rest("btc");
  CHECK(b.rest("eth", {{"symbol", "ETHUSDT"}, {"price", "2000"}}) == id);
  b.fill(id + "@ETHUSDT");
  b.fill(id);
  CHECK(b.updates("c") == texts{"btc", "eth", "eth", "btc"});
  CHECK(b.updates("t")[2] == b.updates("t")[3]);
}

TEST_CASE("a label is taken only while its order is open, and a query shows the latest") {
  bench b;
  const std::string first = b.rest("a");
  CHECK(code_of(b.place("a")) == -4116);
  b.fill(first);
  const std::string second = b.rest("a");
  CHECK(second != first);
  CHECK(text_at(b.look_up("a"), "/result/orderId") == second);
}

TEST_CASE("a crossing post-only order is refused, and an edit that crosses or is too small cancels") {
  for (const bool other_way : {false, true}) {
    bench b{{{"cancelling_edit_is_refused", other_way}, {"edit_cancels_as_expired", other_way}}};
    const std::string end = other_way ? "EXPIRED" : "CANCELED";
    b.rest("ask", {{"side", "SELL"}, {"price", "60000"}});
    CHECK(code_of(b.place("a", {{"timeInForce", "GTX"}, {"price", "60000"}})) == -5022);
    CHECK(code_of(b.look_up("a")) == -2013);
    b.rest("a", {{"timeInForce", "GTX"}});
    CHECK(code_of(b.modify("a", {{"price", "60000"}})) == (other_way ? -5022 : 0));
    CHECK(b.updates("X").back() == end);
    b.fill(b.rest("b"), "0.005");
    CHECK(text_at(b.modify("b", {{"quantity", "0.005"}}), "/result/status") == (other_way ? "absent" : end));
    CHECK(b.updates("X").back() == end);
    CHECK(column(b.get("/v1/openOrders"), "/clientOrderId") == texts{"ask"});
  }
}

TEST_CASE("only RESULT shows that an order has traded") {
  bench b{{}, 100};
  const object crossing{{"price", "60100"}, {"timeInForce", "IOC"}};
  CHECK(text_at(b.place("a", crossing), "/result/status") == "NEW");
  CHECK(b.updates("X").back() == "FILLED");
  const object market{{"symbol", "BTCUSDT"},
                      {"side", "SELL"},
                      {"type", "MARKET"},
                      {"quantity", "0.01"},
                      {"newOrderRespType", "RESULT"}};
  CHECK(text_at(b.send("order.place", market), "/result/status") == "FILLED");
  CHECK(b.get("/v3/positionRisk").as_array().empty());
}

TEST_CASE("what cannot rest expires, and so does the maker of a self-trade") {
  bench b;
  b.rest("a", {{"timeInForce", "IOC"}});
  b.rest("ask", {{"side", "SELL"}, {"price", "60000"}});
  b.rest("bid", {{"price", "60000"}});
  CHECK(b.updates("X") == texts{"NEW", "EXPIRED", "NEW", "NEW", "EXPIRED_IN_MATCH"});
  CHECK(b.updates("er") == texts{"0", "2", "0", "0", "1"});
}

TEST_CASE("an order that is held beyond its window is refused by the engine, if that checks it") {
  for (const bool checks : {true, false}) {
    bench b{{{"engine_checks_socket_window", checks}}};
    b.fault("hold_orders", {{"ms", 2'000}}, 1);
    CHECK(b.place("a").is_null());
    b.exchange.pass(2s);
    CHECK(code_of(b.trade->frames.back()) == (checks ? -5028 : 0));
    CHECK(b.audited("order_placed") == (checks ? 0U : 1U));
  }
}

TEST_CASE("a cancel waits for an order on its way, or overtakes it") {
  for (const bool follows : {true, false}) {
    bench b{{{"cancel_follows_orders", follows}}};
    b.fault("hold_orders", {{"ms", 500}}, 1);
    b.place("a");
    CHECK(text_at(b.cancel("a"), "/error/code") == (follows ? "absent" : "-2011"));
    b.exchange.pass(1s);
    CHECK(b.updates("X") == (follows ? texts{"NEW", "CANCELED"} : texts{"NEW"}));
  }
}

TEST_CASE("an order may be executed and answered as unknown") {
  bench b;
  b.fault("unknown_outcome", {{"code", -1007}}, 1);
  const json timeout = b.place("a");
  CHECK(code_of(timeout) == -1007);
  CHECK(text_at(timeout, "/status") == "408");
  b.fault("unknown_outcome", {{"code", 503}}, 1);
  CHECK(
      text_at(b.over_rest("DELETE", "/v1/order", "symbol=BTCUSDT&origClientOrderId=a"), "/msg").starts_with("Unknown"));
  CHECK(b.http->status == 503);
  b.fault("unknown_outcome", {{"execute", false}}, 1);
  CHECK(code_of(b.place("b")) != 0);
  CHECK(b.updates("X") == texts{"NEW", "CANCELED"});
}

TEST_CASE("faults refuse orders and edits, and change nothing") {
  bench b;
  b.fault("reject_next", {{"code", 10040}}, 1);
  CHECK(code_of(b.place("a")) == -1008);
  b.fault("reject_next", {{"code", -4400}}, 1);
  CHECK(code_of(b.place("a")) == -4400);
  b.rest("a");
  b.fault("fail_edits", {}, 1);
  CHECK(code_of(b.modify("a", {{"price", "50001"}})) == -2010);
  b.fault("settlement");
  CHECK(code_of(b.cancel("a")) == -4108);
  b.fault("maintenance");
  CHECK(code_of(b.look_up("a")) == -1001);
  CHECK(b.updates("x") == texts{"NEW"});
}

TEST_CASE("in hedge mode an order names its side, and each side has a position") {
  bench b;
  CHECK(code_of(b.over_rest("POST", "/v1/positionSide/dual", "dualSidePosition=true")) == 200);
  CHECK(text_at(b.get("/v1/accountConfig"), "/dualSidePosition") == "true");
  CHECK(code_of(b.place("a")) == -4061);
  CHECK(code_of(b.place("a", {{"positionSide", "SHORT"}})) == -2022);
  b.fill(b.rest("a", {{"positionSide", "LONG"}}));
  b.fill(b.rest("b", {{"positionSide", "SHORT"}, {"side", "SELL"}, {"price", "60000"}}));
  CHECK(column(b.get("/v3/positionRisk"), "/positionAmt") == texts{"0.010", "-0.010"});
  CHECK(code_of(b.over_rest("POST", "/v1/positionSide/dual", "dualSidePosition=false")) == -4068);
}

TEST_CASE("funding is no trade; a liquidation is an order with a reserved label") {
  bench b;
  b.fill(b.rest("a"));
  b.fault("funding");
  b.fault("liquidate");
  b.exchange.pass(1s);
  CHECK(column(b.stream->frames_of("ACCOUNT_UPDATE"), "/a/m") == texts{"ORDER", "FUNDING_FEE", "ORDER"});
  CHECK(b.updates("c").back().starts_with("autoclose-"));
  CHECK(column(b.get("/v1/userTrades", "symbol=BTCUSDT"), "/side") == texts{"BUY", "SELL"});
  CHECK(b.get("/v3/positionRisk").as_array().empty());
}

TEST_CASE("the end of a socket cancels nothing; the countdown cancels its symbol, and does not say so") {
  bench b{{{"countdown_cancel_every_ms", 1'000}}};
  const auto count_down = [&b](const std::string& ms) {
    return b.over_rest("POST", "/v1/countdownCancelAll", "symbol=BTCUSDT&countdownTime=" + ms);
  };
  b.rest("a");
  b.rest("b");
  b.rest("other", {{"symbol", "BTCUSDC"}});
  b.trade->line->cut();
  count_down("1000");
  count_down("0");
  b.exchange.pass(5s);
  CHECK(code_of(count_down("-1")) == -1102);
  count_down("2000");
  b.exchange.pass(1s);
  count_down("2000");
  b.exchange.pass(1500ms);
  CHECK(b.updates("x").size() == 3);
  b.exchange.pass(500ms);
  CHECK(b.updates("x").size() == 4);
  b.exchange.pass(1s);
  CHECK(b.updates("x").back() == "CANCELED");
  CHECK(b.updates("er").back() == "0");
  CHECK(column(b.get("/v1/openOrders"), "/clientOrderId") == texts{"other"});
}

TEST_CASE("a batch of cancels answers with an order or an error for each") {
  bench b;
  const std::string id = b.rest("a");
  b.rest("b");
  const json answer = b.over_rest("DELETE", "/v1/batchOrders", "symbol=BTCUSDT&orderIdList=%5B" + id + "%2C7%5D");
  CHECK(text_at(answer, "/0/status") == "CANCELED");
  CHECK(code_of(answer.at(1)) == -2011);
  CHECK(text_at(b.over_rest("DELETE", "/v1/batchOrders", "symbol=BTCUSDT&origClientOrderIdList=%5B%22b%22%5D"),
                "/0/status") == "CANCELED");
  CHECK(code_of(b.over_rest("DELETE", "/v1/batchOrders", "symbol=BTCUSDT&orderIdList=%5B%5D")) != 0);
}

} // namespace cafnode::sim::binance::test
