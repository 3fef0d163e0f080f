#include "tests/sim/dialects/okx/okx_bench.hpp"

namespace cafnode::sim::okx::test {

TEST_CASE("an order is only taken; its updates carry the fills, in contracts, with negative fees") {
  bench b;
  const std::string id = b.place("a", {{"tag", "t"}});
  CHECK(code_of(b.amend({{"ordId", id}, {"newPx", "50001"}, {"reqId", "r"}})) == 0);
  b.fill(id, "0.4");
  CHECK(text_at(b.cancel("a"), "/data/0/ordId") == id);
  CHECK(b.updates("state") == texts{"live", "live", "partially_filled", "canceled"});
  CHECK(b.updates("amendResult") == texts{"", "0", "", ""});
  CHECK(b.updates("reqId") == texts{"", "r", "", ""});
  CHECK(b.updates("fillSz") == texts{"0", "0", "0.4", "0"});
  CHECK(b.updates("fillFee") == texts{"0", "0", "-0.0400008", "0"});
  CHECK(b.updates("cancelSource").back() == "1");
  CHECK(b.updates("tag").back() == "t");
  CHECK(column(b.socket->rows("positions"), "/pos") == texts{"0.4"});
  CHECK(column(b.list("account/positions"), "/avgPx") == texts{"50001"});
  CHECK(code_of(b.cancel("a")) == 51400);
  CHECK(code_of(b.amend({{"ordId", id}, {"newPx", "1"}})) == 51503);
}

TEST_CASE("an inverse contract pays in its coin, and trade ids count per instrument") {
  bench b;
  b.fill(b.place("a", {{"instIdCode", 10458}, {"side", "sell"}, {"sz", "10"}, {"px", "80000"}}));
  b.fill(b.place("b"));
  const json fills = b.list("trade/fills");
  CHECK(column(fills, "/fee") == texts{"-0.1", "-0.0000025"});
  CHECK(column(fills, "/feeCcy") == texts{"USDT", "BTC"});
  CHECK(text_at(fills, "/0/tradeId") == text_at(fills, "/1/tradeId"));
  CHECK(column(b.list("account/positions?instId=BTC-USD-SWAP"), "/pos") == texts{"-10"});
}

TEST_CASE("bad orders are refused with OKX's codes") {
  bench b{{{"open_orders_max", 1}}};
  const std::vector<std::pair<object, int>> cases{{{{"instIdCode", nullptr}, {"instId", "BTC-USDT-SWAP"}}, 50014},
                                                  {{{"instIdCode", 7}}, 51001},
                                                  {{{"sz", "0.015"}}, 51121},
                                                  {{{"sz", 1}}, 51000},
                                                  {{{"sz", "92233720368"}}, 51005},
                                                  {{{"sz", "900000"}}, 51008},
                                                  {{{"px", "70000"}}, 51006},
                                                  {{{"px", "92233720368"}}, 51006},
                                                  {{{"px", ""}}, 50014},
                                                  {{{"reduceOnly", true}}, 51169},
                                                  {{{"side", "Buy"}}, 51000},
                                                  {{{"clOrdId", "a-\"b"}}, 51000},
                                                  {{{"clOrdId", std::string(33, 'a')}}, 51000},
                                                  {{{"tag", std::string(17, 'a')}}, 51000},
                                                  {{{"tdMode", "cash"}}, 51000},
                                                  {{{"posSide", "long"}}, 51000},
                                                  {{{"instIdCode", 3}, {"tdMode", "cash"}, {"sz", "0.000001"}}, 51020}};
  for (const auto& each : cases)
    CHECK_MESSAGE(code_of(b.create(each.first)) == each.second, text_at(each.first, ""));
  CHECK(b.audited("order_placed") == 0);
  b.place("a");
  CHECK(code_of(b.create()) == 51025);
}

TEST_CASE("a label is taken only while its order is open or under way, and a query shows the latest") {
  bench b;
  b.fault("hold_orders", {{"ms", 500}}, 1);
  const std::string first = b.place("a");
  CHECK(code_of(b.create({{"clOrdId", "a"}})) == 51016);
  b.exchange.pass(1s);
  CHECK(code_of(b.create({{"clOrdId", "a"}})) == 51016);
  b.fill(first);
  const std::string second = b.place("a");
  CHECK(column(b.list(by_label + "a"), "/ordId") == texts{second});
}

TEST_CASE("expTime holds at the gateway, and at the engine only by a setting") {
  for (const bool checks : {false, true}) {
    bench b{{{"engine_checks_deadline", checks}}};
    CHECK(code_of(b.ask(*b.socket, b.order_request("order", {}, 0))) == 50036);
    b.fault("hold_orders", {{"ms", 2'000}});
    b.place("a");
    CHECK(code_of(b.get(by_label + "a")) == 51603);
    b.exchange.pass(2s);
    CHECK(b.updates("state") == texts{checks ? "canceled" : "live"});
  }
}

TEST_CASE("a cancel follows an order that is under way only by a setting") {
  for (const bool follows : {false, true}) {
    bench b{{{"cancel_follows_orders", follows}}};
    b.fault("hold_orders", {{"ms", 500}}, 1);
    b.place("a");
    CHECK(code_of(b.cancel("a")) == (follows ? 0 : 51400));
    b.exchange.pass(1s);
    CHECK(b.open_labels().empty() == follows);
  }
}

TEST_CASE("an unknown outcome may have been executed") {
  bench b;
  b.fault("unknown_outcome", {{"code", 50004}}, 1);
  CHECK(code_of(b.create({{"clOrdId", "a"}})) == 50004);
  b.fault("unknown_outcome", {{"code", 51149}, {"execute", false}}, 1);
  CHECK(code_of(b.create({{"clOrdId", "b"}})) == 51149);
  CHECK(b.open_labels() == texts{"a"});
}

TEST_CASE("an amend may fail after it was taken, and with cxlOnFail costs the order") {
  bench b;
  b.place("a");
  b.fault("fail_edits");
  CHECK(code_of(b.amend({{"clOrdId", "a"}, {"newPx", "1"}, {"reqId", "r1"}})) == 0);
  CHECK(code_of(b.amend({{"clOrdId", "a"}, {"newPx", "1"}, {"reqId", "r2"}, {"cxlOnFail", true}})) == 0);
  CHECK(b.updates("amendResult") == texts{"", "-1", "1"});
  CHECK(b.updates("reqId") == texts{"", "r1", "r2"});
  CHECK(b.updates("px") == texts(3, "50000"));
  CHECK(b.updates("state").back() == "canceled");
}

TEST_CASE("an amend to no more than what is filled ends the order as filled") {
  bench b;
  b.fill(b.place("a"), "0.4");
  CHECK(code_of(b.amend({{"clOrdId", "a"}, {"newSz", "0.3"}})) == 0);
  CHECK(b.updates("state").back() == "filled");
  CHECK(b.updates("sz").back() == "0.4");
  CHECK(b.updates("tradeId").back().empty());
}

TEST_CASE("three amends of an order may be under way") {
  bench b;
  b.place("a");
  b.fault("hold_orders", {{"ms", 1'000}});
  for (const int code : {0, 0, 0, 51513})
    CHECK(code_of(b.amend({{"clOrdId", "a"}, {"newSz", "2"}})) == code);
  b.exchange.pass(1s);
  CHECK(code_of(b.amend({{"clOrdId", "a"}, {"newSz", "3"}})) == 0);
}

TEST_CASE("a post-only order that would trade is taken, then cancelled") {
  for (const bool both : {false, true}) {
    bench b{{{"crossing_post_only_goes_live", both}, {"crossing_amend_cancels", both}}, 100};
    b.place("a", {{"ordType", "post_only"}, {"px", "60500"}});
    CHECK(b.updates("cancelSource") == (both ? texts{"", "31"} : texts{"31"}));
    b.place("b", {{"ordType", "post_only"}});
    CHECK(code_of(b.amend({{"clOrdId", "b"}, {"newPx", "60500"}})) == 0);
    CHECK(b.updates("amendResult").back() == (both ? "1" : "-1"));
    CHECK(b.open_labels().empty() == both);
  }
}

TEST_CASE("each end has its cancelSource") {
  bench b;
  b.place("a", {{"ordType", "fok"}});
  CHECK(b.updates("cancelSource").back() == "13");
  b.place("b", {{"ordType", "ioc"}});
  CHECK(b.updates("cancelSource").back() == "14");
  b.control("/market", {{"action", "cancel"}, {"order_id", b.place("c")}, {"reason", "3"}});
  b.place("d", {{"px", "60000"}});
  b.place("e", {{"px", "60000"}, {"side", "sell"}});
  const texts all = b.updates("cancelSource");
  CHECK(texts(all.begin() + 4, all.end()) == texts{"", "3", "", "", "32"});
}

TEST_CASE("an update may come again with another uTime") {
  bench b{{{"repeat_percent", 100}}};
  b.fill(b.place("a"));
  REQUIRE(b.updates("state") == texts{"live", "live", "filled", "filled"});
  CHECK(b.updates("tradeId")[2] == b.updates("tradeId")[3]);
  CHECK(b.updates("uTime")[2] != b.updates("uTime")[3]);
}

TEST_CASE("orders are limited per instrument and kind of request, and per account") {
  bench b{{{"orders_per_instrument", 2}, {"orders_per_account", 3}}};
  b.place("a");
  b.place("b");
  CHECK(code_of(b.create()) == 50011);
  const object other{{"instIdCode", 10461}, {"px", "2000"}};
  CHECK(code_of(b.create(other)) == 0);
  CHECK(code_of(b.create(other)) == 50061);
  CHECK(code_of(b.cancel("a")) == 0);
  b.exchange.pass(2s);
  CHECK(code_of(b.create()) == 0);
}

TEST_CASE("a batch answers for each order, and has at most 20") {
  bench b;
  object request = b.order_request("order", {{"clOrdId", "a"}});
  request["op"] = "batch-orders";
  const json first = request.at("args").at(0);
  request["args"].as_array().push_back(first);
  const json answer = b.ask(*b.socket, request);
  CHECK(text_at(answer, "/code") == "2");
  CHECK(column(answer.at("data"), "/sCode") == texts{"0", "51016"});
  request["args"].as_array().resize(21, first);
  CHECK(code_of(b.ask(*b.socket, request)) == 60013);
}

TEST_CASE("in long/short mode an order names its side") {
  bench b;
  CHECK(code_of(b.post("account/set-position-mode", object{{"posMode", "long_short_mode"}})) == 0);
  CHECK(column(b.list("account/config"), "/posMode") == texts{"long_short_mode"});
  CHECK(code_of(b.create()) == 51000);
  CHECK(code_of(b.create({{"posSide", "short"}})) == 51169);
  b.fill(b.place("a", {{"posSide", "long"}}));
  b.fill(b.place("b", {{"posSide", "short"}, {"side", "sell"}, {"px", "70000"}}));
  CHECK(column(b.list("account/positions"), "/pos") == texts{"1", "1"});
  CHECK(code_of(b.post("account/set-position-mode", object{{"posMode", "net_mode"}})) == 59000);
}

TEST_CASE("a settlement has the category and the bill of a delivery") {
  bench b;
  b.fill(b.place("a"));
  b.fault("liquidate", {{"how", "settlement"}});
  CHECK(column(b.list("trade/fills"), "/subType") == texts{"112", "1"});
  CHECK(b.updates("category").back() == "delivery");
}

TEST_CASE("a spot buy can pay its fee in the base coin, and a sell still pays in the quote") {
  bench b{{{"spot_fee_in_base", true}}};
  b.fill(b.place("a", {{"instId", "BTC-USDT"}, {"instIdCode", 3}, {"tdMode", "cash"}, {"sz", "0.1"}}));
  b.fill(b.place("b", {{"instId", "BTC-USDT"},
                       {"instIdCode", 3},
                       {"tdMode", "cash"},
                       {"sz", "0.1"},
                       {"side", "sell"},
                       {"px", "70000"}}));
  CHECK(column(b.list("trade/fills"), "/feeCcy") == texts{"USDT", "BTC"});
  CHECK(column(b.list("trade/fills"), "/fee") == texts{"-5.6", "-0.00008"});
}

TEST_CASE("funding is no fill, and a liquidation is one without a label") {
  bench b;
  b.fill(b.place("a"));
  b.fault("funding");
  CHECK(column(b.list("account/positions"), "/fundingFee") == texts{"-0.06"});
  b.fault("liquidate");
  CHECK(column(b.list("trade/fills"), "/clOrdId") == texts{"", "a"});
  CHECK(b.updates("category").back() == "full_liquidation");
  CHECK(b.list("account/positions").as_array().empty());
}

} // namespace cafnode::sim::okx::test
