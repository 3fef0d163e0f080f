#include "tests/actors/venues/okx_rig.hpp"

namespace cafnode::test::okx_rig {

namespace {

std::string edit_id_in(const std::string& frame) {
  const auto from = frame.find(R"("reqId":")") + 9;
  return frame.substr(from, frame.find('"', from) - from);
}

std::string amend(rig& one, bool keeps_amount = false) {
  one.venue->edit({.order_id = "1",
                   .amount = number("3"),
                   .price = number("101"),
                   .instrument = swap_name,
                   .label = "a",
                   .keeps_amount = keeps_amount},
                  one.now, one);
  return edit_id_in(one.sent[0].back());
}

} // namespace

TEST_CASE("okx: an order has its instrument's code, the trade mode, the tag and its deadline") {
  rig one{timed()};
  one.go_live();
  one.answer();
  const auto id = one.place(start_ms + 3000);
  CHECK(one.sent[0].at(0) ==
        R"({"id":"1","op":"order","expTime":"1800000003000","args":[{"instIdCode":10459,"tdMode":"cross",)"
        R"("clOrdId":"a","tag":"mm1","side":"buy","ordType":"limit","sz":"2","px":"100.5","reduceOnly":false}]})");
  one.answer_order(id, "0");
  CHECK(one.take<order_acknowledged>().order_id == "1");
  one.pass(1s);
  CHECK(one.place(start_ms + 500) == 0);
  CHECK(one.sent[0].size() == 1);
}

TEST_CASE("okx: a market purchase on spot counts in the base coin, and what OKX cannot do is not sent") {
  rig one{trading(okx_market::spot)};
  one.go_live();
  order_request order{
      .instrument = swap_name, .kind = order_kind::market, .amount = number("2"), .price = {}, .label = "a"};
  one.venue->place(order, one.now, one);
  CHECK(has(one.sent[0].at(0), R"("ordType":"market","sz":"2","tgtCcy":"base_ccy","banAmend":true)"));
  order.reduce_only = true;
  one.venue->place(order, one.now, one);
  one.pass(1ms);
  CHECK(has(one.take<request_failed>().text, "reduce-only"));
  CHECK(one.sent[0].size() == 1);
}

TEST_CASE("okx: the code of the order decides, and timeouts and unknown codes leave the outcome unknown") {
  rig one;
  one.go_live();
  const std::map<std::string, disposition> cases{{"50004", disposition::unknown},     {"51149", disposition::unknown},
                                                 {"59999", disposition::unknown},     {"51016", disposition::duplicate},
                                                 {"51008_1001", disposition::reject}, {"50036", disposition::retry},
                                                 {"51400", disposition::gone},        {"51006", disposition::reprice}};
  for (const auto& each : cases) {
    CAPTURE(each.first);
    one.answer_order(one.place(), each.first);
    CHECK(one.take<request_failed>().disposition == each.second);
  }
  CHECK(one.sent[0].size() == cases.size());
  one.answer_order(one.place(), "50011");
  CHECK(one.take<rate_reported>().instrument == swap_name);
  one.answer_order(one.place(), "51000", "Parameter posSide error");
  CHECK(has(one.take<request_failed>().text, "hedge mode"));
  one.hear(object({{"id", std::to_string(one.place())}, {"event", "error"}, {"code", "60011"}}));
  CHECK(one.take<request_failed>().disposition == disposition::reauthenticate);
  CHECK(one.ended == give_up::unavailable);
}

TEST_CASE("okx: an answer that says nothing of its order is no answer") {
  rig one;
  one.go_live();
  const auto id = one.place();
  one.hear(R"({"id":"1","op":"order","code":"0","data":[]})");
  one.take<protocol_fault>();
  one.pass(5s);
  CHECK(one.take<request_failed>().disposition == disposition::unknown);
  one.answer_order(id, "0");
  CHECK(one.events.empty());
  CHECK(one.sent[0].back() == "ping");
}

// nautechsystems/nautilus_trader#4964
TEST_CASE("okx: a socket that refuses the published code gets a clear refusal, and no loop") {
  rig one;
  one.go_live();
  for (int i = 0; i < 3; ++i) {
    one.answer_order(one.place(), "51001");
    const auto failure = one.take<request_failed>();
    CHECK((failure.disposition == disposition::reject && has(failure.text, "instIdCode 10459")));
    if (i == 0)
      one.answer(instrument_row());
  }
  CHECK(one.asked.empty());
  CHECK(one.sent[0].size() == 3);
}

TEST_CASE("okx: an instrument that was listed since is asked for, and one that is too fine is refused by name") {
  rig one;
  one.go_live();
  one.place(0, "DUST-USDT-SWAP");
  one.pass(1ms);
  CHECK(has(one.take<request_failed>().text,
            "DUST-USDT-SWAP cannot be traded: its tickSz 0.0000000000000000001 has more than 18"));
  one.place(0, "NEW-USDT-SWAP");
  one.place(0, "NONE-USDT-SWAP");
  CHECK(one.sent[0].empty());
  one.answer(instrument_row({{"instId", "NEW-USDT-SWAP"}, {"instIdCode", "=8"}}));
  one.pass(1ms);
  CHECK(one.take<request_failed>().reason == refusal_reason::unknown_instrument);
  REQUIRE(one.sent[0].size() == 1);
  CHECK(has(one.sent[0][0], R"("instIdCode":8,)"));
}

TEST_CASE("okx: an amend that fails after it was taken is told once, and fails no later one") {
  rig one;
  one.go_live();
  const auto first = amend(one);
  CHECK(has(one.sent[0].back(), R"("newSz":"3","newPx":"101","cxlOnFail":false)"));
  const auto failed = [&](const std::string& id, const std::string& at) {
    one.push("orders", order_row({{"reqId", id}, {"amendResult", "-1"}, {"code", "51008"}, {"uTime", at}}));
  };
  failed(first, "8");
  CHECK(one.take<edit_failed>().reason == refusal_reason::no_funds);
  const auto second = amend(one, true);
  CHECK((second != first && !has(one.sent[0].back(), "newSz")));
  failed(first, "9");
  failed("others", "9");
  CHECK(one.all<edit_failed>().empty());
  failed(second, "10");
  CHECK(one.take<edit_failed>().label == "a");
}

TEST_CASE("okx: a fill comes before its order's update, once, with a paid fee above zero") {
  rig one;
  one.go_live();
  fields traded{
      {"state", "partially_filled"}, {"accFillSz", "1"},     {"tradeId", "55"}, {"fillSz", "1"},  {"fillPx", "100"},
      {"fillFee", "-0.02"},          {"fillFeeCcy", "USDT"}, {"execType", "M"}, {"fillTime", "6"}};
  one.push("orders", order_row(traded));
  traded["uTime"] = "9";
  one.push("orders", order_row(traded));
  CHECK(std::holds_alternative<filled>(one.events.at(0)));
  const auto fill = one.take<filled>().fill;
  CHECK((fill.trade_id == "55" && fill.order_id == "1" && fill.label == "a" && fill.at_ms == 6 && fill.maker &&
         fill.lacks == 0));
  CHECK((fill.price == number("100") && fill.amount == number("1") && fill.fee == number("0.02")));
  traded["tradeId"] = "56";
  traded["fillFee"] = "0.01";
  traded["fillSz"] = "much";
  one.push("orders", order_row(traded));
  const auto next = one.take<filled>().fill;
  CHECK((next.fee == number("-0.01") && next.lacks == field_amount));
}

TEST_CASE("okx: an update that comes again keeps its first time, so that it revives no order") {
  rig one;
  one.go_live();
  one.push("orders", order_row());
  one.push("orders", order_row({{"uTime", "9"}}));
  CHECK(one.all<order_updated>().at(1).order.updated_ms == 7);
  one.push("orders", order_row({{"uTime", "9"}, {"reqId", "back"}, {"amendResult", "0"}}));
  CHECK(one.all<order_updated>().at(2).order.updated_ms == 9);
  one.push("orders", order_row({{"state", "canceled"}, {"uTime", "11"}}));
  one.push("orders", order_row({{"uTime", "12"}, {"reqId", "overtaken"}, {"amendResult", "0"}}));
  CHECK(one.all<order_updated>().at(4).order.updated_ms == 11);
}

TEST_CASE("okx: why an order ended") {
  rig one;
  one.go_live();
  const fields cases{{"1", "user_request"}, {"20", "cancel_on_disconnect"}, {"31", "post_only"},
                     {"14", "not_filled"},  {"32", "self_trade"},           {"99", "cancel_source_99"}};
  for (const auto& [source, word] : cases) {
    one.push("orders", order_row({{"state", "canceled"}, {"cancelSource", source}}));
    const auto order = one.take<order_updated>().order;
    CHECK(order.cancel_reason == word);
    CHECK(order.state == (source == "31" ? order_state::rejected : order_state::cancelled));
  }
  one.push("orders", order_row({{"state", "canceled"}, {"cancelSource", "31"}, {"reqId", "e1"}}));
  CHECK(one.take<order_updated>().order.cause() == cancel_cause::edit);
  one.push("orders", order_row({{"state", "dozing"}}));
  CHECK(one.take<order_updated>().order.lacks == field_state);
}

TEST_CASE("okx: of an order that cannot rest only the fills and the end are told") {
  rig one;
  one.go_live();
  one.push("orders", order_row({{"ordType", "ioc"}}));
  one.push("orders", order_row({{"ordType", "ioc"}, {"state", "partially_filled"}, {"tradeId", "5"}, {"fillSz", "1"}}));
  CHECK(one.all<order_updated>().empty());
  one.take<filled>();
  one.push("orders", order_row({{"ordType", "ioc"}, {"state", "canceled"}, {"accFillSz", "1"}}));
  CHECK(one.take<order_updated>().order.filled == number("1"));
}

TEST_CASE("okx: a liquidation is a warning, and no fill") {
  rig one;
  one.go_live();
  one.push("orders", order_row({{"clOrdId", ""}, {"category", "full_liquidation"}, {"tradeId", "0"}, {"fillSz", "2"}}));
  CHECK(one.all<filled>().empty());
  const auto warning = one.take<upkeep_failed>();
  CHECK(has(warning.text, "liquidation: OKX has bought 2"));
  CHECK(warning.forced_trade.value().forced == forced_by::liquidation);
}

TEST_CASE("okx: the penalty of a liquidation counts as its fee") {
  const auto fee_with = [](const char* order_profit, const char* trade_profit) {
    rig one;
    one.go_live();
    one.push("orders", order_row({{"clOrdId", ""},
                                  {"category", "full_liquidation"},
                                  {"tradeId", "0"},
                                  {"fillSz", "2"},
                                  {"accFillSz", "2"},
                                  {"fillFee", "-1"},
                                  {"pnl", order_profit},
                                  {"fillPnl", trade_profit}}));
    return one.take<upkeep_failed>().forced_trade.value().fee;
  };
  CHECK(fee_with("-130", "-100") == number("31"));
  CHECK(fee_with("-100", "-100") == number("1"));
  CHECK(fee_with("-130", "") == number("1"));
}

TEST_CASE("okx: only a spot pair pays fees in its base coin") {
  const auto is_in_base = [](const char* instrument, const char* coin) {
    rig one;
    one.go_live();
    one.push("orders", order_row({{"instId", instrument}, {"tradeId", "7"}, {"fillSz", "2"}, {"fillFeeCcy", coin}}));
    return one.take<filled>().fill.is_fee_in_base;
  };
  CHECK(is_in_base("BTC-USDT", "BTC"));
  CHECK_FALSE(is_in_base("BTC-USDT", "USDT"));
  CHECK_FALSE(is_in_base("BTC-USD-SWAP", "BTC"));
}

TEST_CASE("okx: each cancel of a batch has its own code, whatever that of the whole is") {
  rig one;
  one.go_live();
  const auto first = one.venue->cancel_order({swap_name, "1", "a", true}, one.now, one);
  const auto second = one.venue->cancel_order({swap_name, "", "b", true}, one.now, one);
  one.pass(1ms);
  CHECK(one.sent[0].back() == R"({"id":"1","op":"batch-cancel-orders","args":[{"instIdCode":10459,"ordId":"1"},)"
                              R"({"instIdCode":10459,"clOrdId":"b"}]})");
  one.hear(R"({"id":"1","op":"batch-cancel-orders","code":"2","msg":"","data":[{"ordId":"1","sCode":"0","sMsg":""},)"
           R"({"ordId":"","sCode":"51400","sMsg":"gone"}]})");
  CHECK(one.all<order_acknowledged>().at(0).request == first);
  const auto failed = one.take<request_failed>();
  CHECK((failed.request == second && failed.disposition == disposition::gone));
}

TEST_CASE("okx: no cancel is left over for a batch of one, which would count as a single request") {
  rig one;
  one.go_live();
  for (int each = 0; each < 21; ++each)
    one.venue->cancel_order({swap_name, std::to_string(each), "a", true}, one.now, one);
  one.pass(1ms);
  REQUIRE(one.sent[0].size() == 2);
  CHECK(std::ranges::count(one.sent[0][0], '{') == 1 + 11);
  CHECK(std::ranges::count(one.sent[0][1], '{') == 1 + 10);
}

} // namespace cafnode::test::okx_rig
