#include "tests/actors/venues/bybit_rig.hpp"

namespace cafnode::test::bybit_rig {

TEST_CASE("bybit: the window of an order ends at valid_until") {
  rig one;
  one.go_live();
  one.pass(500ms);
  const auto id = one.place(start_ms + 2000);
  CHECK(one.sent[1].at(0) ==
        R"({"reqId":"1","header":{"X-BAPI-TIMESTAMP":"1800000000499","X-BAPI-RECV-WINDOW":"1501"},)"
        R"("op":"order.create","args":[{"category":"linear","symbol":"BTCUSDT","side":"Buy",)"
        R"("orderType":"Limit","qty":"2","price":"100.5","timeInForce":"GTC","orderLinkId":"a",)"
        R"("smpType":"CancelMaker","positionIdx":0,"reduceOnly":false}]})");
  one.pass(2s); // a stalled thread
  CHECK(one.place(start_ms + 2000) == 0);
  one.exchange_step_ms = 60'000;
  one.answer_order(id, 10002);
  CHECK(one.take<request_failed>().disposition == disposition::retry);
  CHECK(one.answer("{}") == "/v5/market/time");
  CHECK(one.sent[1].size() == 1);
  one.place();
  CHECK(has(one.sent[1].back(), std::to_string(one.exchange_ms() - 1)));
}

TEST_CASE("bybit: what each code means") {
  using enum disposition;
  rig one;
  one.go_live();
  for (const auto& [code, meaning] : std::map<int, disposition>{{110072, duplicate},
                                                                {170141, duplicate},
                                                                {10000, unknown},
                                                                {10016, unknown},
                                                                {987654, unknown},
                                                                {110001, gone},
                                                                {110008, gone},
                                                                {110010, gone},
                                                                {110094, reject},
                                                                {110003, reprice},
                                                                {10005, fatal}}) {
    const auto id = one.place();
    one.answer_order(id, code);
    const auto failed = one.take<request_failed>();
    CHECK_MESSAGE((failed.request == id && failed.code == code && failed.disposition == meaning), failed.text);
  }
  one.answer_order(one.place(), 10001, "position idx not match position mode");
  CHECK(has(one.take<request_failed>().text, "is in hedge mode")); // orders on other symbols can still be cancelled
  one.answer_order(one.place(), 10006);
  CHECK(one.all<rate_reported>().at(0).remaining == 0);
  CHECK(one.take<request_failed>().reason == refusal_reason::over_budget);
  one.answer_order(one.place(), 10019);
  one.answer_order(one.place(), 10019);
  one.take<connection_ending>();
  CHECK(!one.ended);
  CHECK(one.venue->traffic().answered == one.venue->traffic().sent);
}

TEST_CASE("bybit: amends, spot market orders, and what Bybit would ignore") {
  rig one{trading(bybit_category::spot)};
  one.go_live();
  edit_request change{.order_id = "o1", .amount = number("3"), .price = number("9"), .instrument = "BTCUSDT"};
  one.venue->edit(change, one.now, one);
  CHECK(has(one.sent[1].back(), R"("orderId":"o1","qty":"3","price":"9"})"));
  change.keeps_amount = true;
  one.venue->edit(change, one.now, one);
  CHECK(has(one.sent[1].back(), R"("orderId":"o1","price":"9"})"));
  order_request order{
      .instrument = "B\"", .kind = order_kind::market, .amount = number("1"), .price = {}, .label = "a"};
  one.venue->place(order, one.now, one);
  CHECK(has(one.sent[1].back(), R"("symbol":"B\"")"));
  CHECK(has(one.sent[1].back(), R"("qty":"1","timeInForce":"IOC","orderLinkId":"a",)"
                                R"("smpType":"CancelMaker","marketUnit":"baseCoin"})"));
  order.reduce_only = true;
  const auto id = one.venue->place(order, one.now, one);
  CHECK(one.events.empty());
  one.pass(1ms);
  CHECK(one.take<request_failed>().request == id);
  CHECK(one.sent[1].size() == 3);
}

TEST_CASE("bybit: each request has one outcome, and a cancel finds room") {
  auto config = trading();
  config.pending_max = 4;
  rig one{config};
  one.go_live();
  const auto id = one.place();
  one.pass(5s);
  CHECK(one.take<request_failed>().disposition == disposition::unknown);
  CHECK(one.sent[1].back() == R"({"op":"ping"})");
  one.answer_order(id, 0);
  CHECK(one.events.empty());
  one.answer_order(id, 0);
  CHECK(one.take<protocol_fault>().kind == fault_kind::unknown_reply);
  for (int i = 0; i < 5; ++i) {
    CHECK((one.place() != 0) == (i < 4));
    CHECK((one.venue->list_balances(one.now, one) != 0) == (i < 4));
  }
  CHECK(one.venue->cancel_order({"BTCUSDT", "o1", ""}, one.now, one) != 0);
  CHECK(one.venue->cancel_all("BTCUSDT", one.now, one) != 0);
  one.venue->abandon(one.now, one);
  CHECK(one.all<request_failed>().size() == 10);
  CHECK(one.venue->pending() == 0);
}

TEST_CASE("bybit: why an order ended") {
  rig one;
  one.go_live();
  const auto ended = [&one](fields how) {
    how.emplace("orderStatus", "Cancelled");
    one.push("order.linear", order_row(std::move(how)));
    return one.take<order_updated>().order;
  };
  const auto crossed = ended({{"rejectReason", "EC_PostOnlyWillTakeLiquidity"}});
  CHECK((crossed.state == order_state::rejected && crossed.cancel_reason == "post_only"));
  CHECK(ended({{"cancelType", "CancelByDCP"}}).cause() == cancel_cause::connection_lost);
  CHECK(ended({{"cancelType", "CancelByUser"}}).cause() == cancel_cause::user);
  CHECK(ended({{"cancelType", "CancelAllBeforeLiq"}}).cause() == cancel_cause::liquidation);
  CHECK(ended({{"cancelType", "CancelByTomorrow"}}).cancel_reason == "CancelByTomorrow");
  CHECK(ended({{"orderStatus", "PartiallyFilledCanceled"}, {"timeInForce", "IOC"}}).cause() ==
        cancel_cause::not_filled);
  CHECK(ended({{"orderStatus", "Rejected"}, {"rejectReason", "EC_DuplicatedClOrdID"}}).cause() ==
        cancel_cause::duplicate_label);
  CHECK(ended({{"orderStatus", "Filled"}, {"cancelType", "CancelByUser"}}).cancel_reason.empty());
  CHECK(ended({{"orderStatus", "Sleeping"}}).lacks == field_state);
  one.push("order.linear", order_row({{"rejectReason", "EC_Others"}}));
  CHECK(one.all<order_updated>().at(0).order.state == order_state::open);
  const auto refused = one.take<edit_failed>();
  CHECK(refused.label == "a");
  CHECK(refused.text == "Bybit took the edit, and then refused it: the order is as it was (EC_Others)");
  one.push("order.linear", order_row({{"orderStatus", "Rejected"}, {"rejectReason", "EC_TooLateToCancel"}}));
  CHECK(one.all<order_updated>().empty());
  one.events.clear();
  one.push("order", order_row({{"category", "spot"}}));
  CHECK(one.events.empty());
}

TEST_CASE("bybit: a market order has no price") {
  rig one;
  one.go_live();
  one.push("order.linear", order_row({{"orderType", "Market"}, {"price", "60899.3"}, {"avgPrice", "59999.4"}}));
  const auto order = one.take<order_updated>().order;
  CHECK(order.price.is_zero());
  CHECK(order.average_price == number("59999.4"));
}

TEST_CASE("bybit: a liquidation or a deleveraging is a warning, and no fill") {
  rig one;
  one.go_live();
  for (const auto& [type, name] : {std::pair{"BustTrade", "liquidation: "},
                                   std::pair{"AdlTrade", "auto-deleveraging: "}, std::pair{"Settle", "settlement: "}}) {
    one.push("execution.linear",
             fill_row({{"execType", type}, {"side", "Sell"}, {"execQty", "3"}, {"execPrice", "7"}}));
    CHECK(one.all<filled>().empty());
    const auto warning = one.take<upkeep_failed>();
    CHECK(warning.text.starts_with(std::string{name} + "Bybit has sold 3 BTCUSDT at 7"));
    CHECK(warning.text.starts_with(to_string(warning.forced_trade.value().forced)));
  }
}

TEST_CASE("bybit: only a spot pair pays fees in its base coin") {
  const auto is_in_base = [](bybit_category category, const char* name, const char* coin, const char* side) {
    rig one{trading(category)};
    one.go_live();
    one.push(std::string{"execution."} + name,
             fill_row({{"category", name}, {"feeCurrency", coin}, {"execFee", "0.001"}, {"side", side}}));
    return one.take<filled>().fill.is_fee_in_base;
  };
  CHECK(is_in_base(bybit_category::spot, "spot", "BTC", "Buy"));
  CHECK(is_in_base(bybit_category::spot, "spot", "", "Buy"));
  CHECK_FALSE(is_in_base(bybit_category::spot, "spot", "", "Sell"));
  CHECK_FALSE(is_in_base(bybit_category::spot, "spot", "USDT", "Buy"));
  CHECK_FALSE(is_in_base(bybit_category::inverse, "inverse", "BTC", "Buy"));
}

TEST_CASE("bybit: a coin that is left out takes no orders, but its positions are read") {
  auto config = trading();
  config.own.bybit.settle_coins = {"USDC"};
  rig one{config};
  one.go_live();
  const auto sent = one.sent[1].size();
  one.place();
  one.pass(1ms);
  CHECK(one.take<request_failed>().text == "BTCUSDT settles in USDT, which bybit.settle_coins leaves out");
  CHECK(one.sent[1].size() == sent);
  for (const auto* symbol : {"BTCPERP", "BTC-26DEC25"})
    one.venue->place({.instrument = symbol, .amount = number("1"), .price = number("9"), .label = "b"}, one.now, one);
  CHECK(one.sent[1].size() == sent + 2);
  one.venue->list_positions(one.now, one);
  CHECK(has(one.answer(page("")), "settleCoin=USDC"));
  CHECK(has(one.answer(page(R"({"symbol":"BTCUSDT","side":"Buy","size":"2"})")), "settleCoin=USDT"));
  CHECK(one.take<positions_listed>().positions.at(0).size == number("2"));
}

TEST_CASE("bybit: only a trade is a fill") {
  rig one;
  one.go_live();
  for (const auto* type : {"Funding", "BlockTrade"})
    one.push("execution.linear", fill_row({{"execType", type}}));
  CHECK(one.events.empty());
  one.push("execution.linear", fill_row({{"execType", "ForwardSplitSettle"}}));
  CHECK(one.take<upkeep_failed>().forced_trade.value_or(fill_report{}).unknown_word == "ForwardSplitSettle");
  one.push("execution.linear", fill_row({{"execType", "Tomorrow"}}) + "," + fill_row({{"execId", "e2"}}));
  CHECK(one.all<protocol_fault>().at(0).kind == fault_kind::unknown_word);
  CHECK(one.all<upkeep_failed>().back().forced_trade.value_or(fill_report{}).unknown_word == "Tomorrow");
  const auto fill = one.take<filled>().fill;
  CHECK((fill.trade_id == "e2" && fill.fee_currency == "USDT"));
  one.feed(0, R"({"data":[{"symbol":"BTCUSDT","side":"Sell","size":"2","entryPrice":"9"}],"topic":"position"})");
  CHECK(one.take<position_changed>().position.size == number("-2"));
}

TEST_CASE("bybit: cancel all covers every settle coin, and what one request leaves") {
  rig one;
  one.go_live();
  one.venue->cancel_all({}, one.now, one);
  CHECK(one.asked.at(1).body == R"({"category":"linear","orderFilter":"Order","settleCoin":"USDC"})");
  std::string full = order_row();
  for (int i = 1; i < 500; ++i)
    full += R"(,{"orderId":"o"})";
  one.answer(page(full));
  one.answer(page(order_row()));
  CHECK(one.events.empty());
  SUBCASE("whole") {
    one.answer(page(order_row()));
    CHECK(one.take<all_cancelled>().count == 502);
  }
  SUBCASE("in part") {
    one.answer("{}", 10006);
    CHECK(one.take<request_failed>().disposition == disposition::unknown);
  }
  CHECK(one.asked.empty());
  CHECK(one.venue->traffic().answered.matching == 1);
}

TEST_CASE("bybit: cancel all of inverse contracts goes by the open orders") {
  rig one{trading(bybit_category::inverse)};
  one.go_live();
  one.venue->cancel_all({}, one.now, one);
  one.answer(page(order_row({{"symbol", "ETHUSD"}})));
  CHECK(one.asked.at(0).body == R"({"category":"inverse","orderFilter":"Order","symbol":"ETHUSD"})");
  one.answer(page(order_row()));
  CHECK(one.take<all_cancelled>().count == 1);
}

TEST_CASE("bybit: cancels of one moment go in a batch, and each has its own outcome") {
  rig one;
  one.go_live();
  const auto first = one.venue->cancel_order({"BTCUSDT", "o1", "a", true}, one.now, one);
  const auto second = one.venue->cancel_order({"ETHUSDT", "", "b", true}, one.now, one);
  const auto third = one.venue->cancel_order({"BTCUSDT", "o3", "c", true}, one.now, one);
  one.pass(1ms);
  REQUIRE(one.sent[1].size() == 1);
  CHECK(has(one.sent[1][0], R"("op":"order.cancel-batch","args":[{"category":"linear","request":[)"
                            R"({"symbol":"BTCUSDT","orderId":"o1"},{"symbol":"ETHUSDT","orderLinkId":"b"},)"
                            R"({"symbol":"BTCUSDT","orderId":"o3"}]}]})"));
  const auto answer = [&](int code, const std::string& results) {
    one.feed(1, R"({"reqId":")" + std::to_string(first) + R"(","retCode":)" + std::to_string(code) +
                    R"(,"retMsg":"OK","op":"order.cancel-batch","data":{"list":[]},"retExtInfo":{"list":[)" + results +
                    R"(]},"header":{"X-Bapi-Limit":"10","X-Bapi-Limit-Status":"7"}})");
  };
  SUBCASE("some fail") {
    answer(0, R"({"code":0,"msg":"OK"},{"code":110001,"msg":"no such order"},{"code":10006,"msg":"too many"})");
    const auto failed = one.all<request_failed>();
    REQUIRE(failed.size() == 2);
    CHECK((failed[0].request == second && failed[0].disposition == disposition::gone));
    CHECK((failed[1].request == third && failed[1].reason == refusal_reason::over_budget));
    CHECK(one.all<rate_reported>().at(0).endpoint == endpoint_cancel_batch);
    CHECK(one.all<rate_reported>().at(0).remaining == 0);
    CHECK(one.take<order_acknowledged>().request == first);
  }
  SUBCASE("the whole fails") {
    answer(10016, "");
    CHECK(one.all<request_failed>().size() == 3);
  }
  SUBCASE("a result is missing, so none can be placed") {
    answer(0, R"({"code":0,"msg":"OK"},{"code":0,"msg":"OK"})");
    CHECK(one.all<order_acknowledged>().empty());
    CHECK(one.all<request_failed>().at(2).disposition == disposition::unknown);
  }
  CHECK(one.venue->pending() == 0);
  CHECK(one.venue->traffic().answered == one.venue->traffic().sent);
}

} // namespace cafnode::test::bybit_rig
