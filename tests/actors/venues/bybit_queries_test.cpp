#include "tests/actors/venues/bybit_rig.hpp"

namespace cafnode::test::bybit_rig {

namespace {

std::string order_rows(int from, int count, const std::string& status) {
  std::string rows;
  for (int i = from; i < from + count; ++i)
    rows += (rows.empty() ? "" : ",") + order_row({{"orderId", std::to_string(i)}, {"orderStatus", status}});
  return rows;
}

} // namespace

TEST_CASE("bybit: open orders are one answer, after every page of every coin") {
  rig one;
  one.go_live();
  const auto before = one.venue->traffic().sent.other;
  one.venue->list_open_orders(one.now, one);
  CHECK(one.answer(page(order_rows(0, 2, "New"), "a%3D1 &")) ==
        "/v5/order/realtime?category=linear&settleCoin=USDT&openOnly=0&limit=50");
  one.pass(1s);
  one.answer(page(order_rows(7, 1, "New") + ",5"));
  CHECK(one.all<orders_listed>().empty());
  CHECK(has(one.answer(page(order_rows(1, 2, "New"))), "&cursor=a%3D1%20%26"));
  const auto listed = one.take<orders_listed>();
  CHECK(listed.orders.size() == 4);
  CHECK(listed.unreadable == 1);
  CHECK(listed.exchange_ms == start_ms);
  CHECK(one.venue->traffic().sent.other - before == 1500);
}

TEST_CASE("bybit: a page that leads back to itself is the last, unless it is full") {
  for (const int rows : {3, 20, 50}) {
    rig one{trading(bybit_category::inverse)};
    one.go_live();
    one.venue->list_open_orders(one.now, one);
    while (!one.asked.empty())
      one.answer(page(order_rows(0, rows, "New"), "same"));
    if (rows == 3)
      CHECK(one.take<orders_listed>().orders.size() == 3);
    else
      CHECK(has(one.take<request_failed>().text, "pages repeat"));
  }
}

TEST_CASE("bybit: a list that is broken fails, and is never taken for empty") {
  rig one{trading(bybit_category::inverse)};
  one.go_live();
  one.venue->list_open_orders(one.now, one);
  std::string cause = "pages repeat";
  SUBCASE("the same cursor") {
    for (int i = 0; !one.asked.empty(); ++i)
      one.answer(page(order_rows(i, 1, "New"), "same"));
  }
  SUBCASE("the same rows") {
    for (int i = 0; !one.asked.empty(); ++i)
      one.answer(page(order_row(), std::to_string(i)));
  }
  SUBCASE("no end") {
    for (int i = 0; !one.asked.empty(); ++i)
      one.answer(page(order_rows(i, 1, "New"), std::to_string(i)));
    cause = "more than 1000 pages";
  }
  SUBCASE("no list") {
    one.answer("{}");
    cause = "'list' is not there";
  }
  SUBCASE("cut off") {
    one.reply({0, 200, R"({"retCode":0,"result":{"list":[])"});
    cause = "no JSON";
  }
  SUBCASE("a gateway's page") {
    one.reply({0, 502, "<html>"});
    cause = "HTTP 502";
  }
  SUBCASE("no outcome") {
    one.pass(11s);
    cause = "no answer within";
  }
  CHECK(one.all<orders_listed>().empty());
  const auto failed = one.take<request_failed>();
  CHECK_MESSAGE(has(failed.text, cause), failed.text);
  CHECK(failed.disposition == disposition::unknown);
  CHECK(!one.ended);
}

TEST_CASE("bybit: a look-up asks realtime, then history") {
  rig one;
  one.go_live();
  one.venue->query_label("a", "BTCUSDT", one.now, one);
  SUBCASE("open") {
    one.answer(page(order_row(), "more"));
    CHECK(one.take<orders_listed>().orders.size() == 1);
  }
  SUBCASE("not there") {
    CHECK(one.answer(page("")) == "/v5/order/realtime?category=linear&symbol=BTCUSDT&limit=50&orderLinkId=a");
    one.pass(1s);
    CHECK(has(one.answer(page("")), "/v5/order/history?"));
    const auto listed = one.take<orders_listed>();
    CHECK((listed.orders.empty() && listed.unreadable == 0 && listed.exchange_ms == start_ms));
  }
  SUBCASE("behind a refused duplicate") {
    one.answer(page(
        order_row({{"orderId", "o2"}, {"orderStatus", "Rejected"}, {"rejectReason", "EC_DuplicatedClOrdID"}}), "c"));
    one.answer(page(""));
    one.answer(page(order_row({{"orderStatus", "Filled"}})));
    CHECK(one.take<orders_listed>().orders.at(0).order_id == "o1");
  }
  SUBCASE("another order proves nothing") {
    one.answer(page(order_row({{"orderLinkId", "b"}})));
    CHECK(one.take<orders_listed>().unreadable == 1);
  }
  CHECK(one.asked.empty());
}

TEST_CASE("bybit: trades come oldest first, without funding") {
  rig one;
  one.go_live();
  one.venue->list_fills_since("BTCUSDT", start_ms - 1000, one.now, one);
  CHECK(!has(one.answer(page(fill_row({{"execId", "3"}, {"execTime", "9"}, {"execType", "BustTrade"}}) + "," +
                                 fill_row({{"execId", "f"}, {"execType", "Funding"}}),
                             "c")),
             "endTime"));
  one.answer(page(fill_row({{"execId", "2"}, {"execTime", "8"}}) + "," +
                  fill_row({{"execId", "x"}, {"execType", "New"}}) + "," + fill_row({{"execId", "1"}})));
  const auto listed = one.take<fills_listed>();
  REQUIRE(listed.fills.size() == 3);
  CHECK(listed.fills[0].trade_id + listed.fills[1].trade_id + listed.fills[2].trade_id == "123");
  CHECK(listed.fills[2].label.empty());
  CHECK((listed.unreadable == 1 && !listed.has_more));
}

TEST_CASE("bybit: the few trades of an order are whole although their cursor is ignored") {
  rig one;
  one.go_live();
  one.venue->list_order_fills({"BTCUSDT", "o1", "a"}, false, one.now, one);
  while (!one.asked.empty())
    one.answer(page(fill_row(), "c"));
  CHECK(one.take<fills_listed>().fills.size() == 1);
}

TEST_CASE("bybit: trades are cut at seven days, and where they are too many") {
  constexpr std::int64_t day_ms = 86'400'000;
  rig one;
  one.go_live();
  const auto since = start_ms - 10 * day_ms;
  auto until = since + 7 * day_ms;
  one.venue->list_fills_since("BTCUSDT", since, one.now, one);
  SUBCASE("few") {}
  SUBCASE("many") {
    for (int i = 0; i < 50; ++i)
      one.answer(page(fill_row({{"execId", std::to_string(i)}, {"execTime", std::to_string(since + 2000)}}),
                      std::to_string(i)));
    until = since + 1000;
  }
  CHECK(has(one.answer(page(fill_row())), "&endTime=" + std::to_string(until)));
  const auto listed = one.take<fills_listed>();
  CHECK((listed.fills.size() == 1 && listed.has_more && listed.next_ms() == until));
}

TEST_CASE("bybit: closed orders go on by cursor, or from the start without one") {
  rig one;
  one.go_live();
  one.venue->list_closed_orders("BTCUSDT", false, one.now, one);
  one.answer(page(order_rows(0, 50, "Filled") + "," + order_row(), "c1"));
  const auto first = one.take<orders_listed>();
  CHECK((first.has_more && first.orders.size() == 50));
  one.venue->list_more_closed_orders("BTCUSDT", 50, one.now, one);
  CHECK(has(one.answer(page(order_rows(50, 3, "Filled"))), "cursor=c1"));
  CHECK(!one.take<orders_listed>().has_more);
  one.venue->list_more_closed_orders("BTCUSDT", 2, one.now, one);
  CHECK(!has(one.answer(page(order_rows(0, 3, "Filled"))), "cursor"));
  CHECK(one.take<orders_listed>().orders.at(0).order_id == "2");
}

TEST_CASE("bybit: an endpoint at its limit is paused, and no other") {
  rig one;
  one.go_live();
  one.venue->list_balances(one.now, one);
  SUBCASE("by its header") {
    one.reply({.status = 200,
               .body = one.body(page("")),
               .headers = {{"x-bapi-limit", "50"}, {"x-bapi-limit-status", "16"}}});
    one.venue->list_balances(one.now, one);
  }
  SUBCASE("by 10006") {
    one.answer("{}", 10006);
  }
  one.venue->list_closed_orders("BTCUSDT", false, one.now, one);
  CHECK(has(one.answer(page("")), "history"));
  CHECK(one.asked.empty());
  int tries = 0;
  for (one.pass(1s); !one.asked.empty(); one.pass(1s), ++tries)
    one.answer("{}", 10006);
  CHECK((tries >= 2 && tries <= 3));
  CHECK(one.take<request_failed>().reason == refusal_reason::over_budget);
}

TEST_CASE("bybit: requests wait while the outbox says not now, but not for ever") {
  rig one;
  one.go_live();
  one.takes_requests = false;
  one.venue->list_balances(one.now, one);
  one.pass(3s);
  one.venue->list_balances(one.now, one);
  one.pass(2s);
  CHECK(one.take<request_failed>().disposition == disposition::retry);
  one.takes_requests = true;
  one.pass(20ms);
  CHECK(std::stoll(one.asked.at(0).headers.at(1).second) >= start_ms + 4999); // signed as it left
  for (int i = 0; i < 10; ++i)
    one.venue->list_balances(one.now, one);
  one.venue->cancel_all("BTCUSDT", one.now, one);
  CHECK(one.asked.size() == http_requests_max);
  CHECK(one.asked.back().method == "POST");
  one.answer(page(R"({"coin":[{"coin":"USDT","walletBalance":"10","equity":"9.5","locked":"1",)"
                  R"("totalOrderIM":"2","totalPositionIM":""}]})"));
  const auto coin = one.take<balances_listed>().balances.at(0);
  CHECK((coin.equity == number("9.5") && coin.available == number("7")));
}

TEST_CASE("bybit: spot has no positions, and says so after the call") {
  rig one{trading(bybit_category::spot)};
  one.go_live();
  const auto id = one.venue->list_positions(one.now, one);
  CHECK((one.events.empty() && one.asked.empty()));
  one.pass(1ms);
  CHECK(one.take<positions_listed>().request == id);
}

TEST_CASE("bybit: instruments need no login, and one that is too fine costs only itself") {
  rig one{watching({}, bybit_category::spot)};
  REQUIRE(one.is_resumed());
  const auto pair = [](const std::string& name, const std::string& tick) {
    return object({{"symbol", name},
                   {"status", "Trading"},
                   {"quoteCoin", "USDT"},
                   {"priceFilter", "=" + object({{"tickSize", tick}})},
                   {"lotSizeFilter", R"(={"basePrecision":"0.01","minOrderAmt":"5","maxLimitOrderQty":"900",)"
                                     R"("maxMarketOrderQty":"120"})"}});
  };
  one.venue->list_instruments({}, one.now, one);
  CHECK(one.asked.at(0).headers.empty());
  one.answer(page(pair("TINYUSDT", "0.0000000000000000001"), "c"));
  one.answer(page(pair("ETHUSDT", "0.1")));
  const auto listed = one.take<instruments_listed>();
  CHECK(listed.unreadable == 0); // a list that is not complete would let mistyped names through
  CHECK(has(listed.instruments.at(0).unusable, "TINYUSDT cannot be traded: its tickSize"));
  const auto& rules = listed.instruments.at(1);
  CHECK((rules.kind == "spot" && rules.amount_step == number("0.01") && rules.value_min == number("5")));
  CHECK((rules.amount_max == number("900") && rules.market_amount_max == number("120")));
  CHECK(one.venue->read("/v5/market/tickers", R"({"symbol":"A B","limit":5})", one.now, one) != 0);
  CHECK(one.asked.at(0).target == "/v5/market/tickers?symbol=A%20B&limit=5");
  CHECK(one.venue->read("/v5/x y", "{}", one.now, one) == 0);
}

TEST_CASE("bybit: a balance that does not fit fails the list") {
  rig one;
  one.go_live();
  one.venue->list_balances(one.now, one);
  one.answer(page(R"({"coin":[{"coin":"A","walletBalance":"1"},{"coin":"B","walletBalance":"1000000000000000000"}]})"));
  CHECK(one.take<request_failed>().text.starts_with("a balance does not fit"));
}

} // namespace cafnode::test::bybit_rig
