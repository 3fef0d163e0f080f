#include "actors/venues/listing_state.hpp"
#include "tests/actors/venues/binance_rig.hpp"

namespace cafnode::test::binance_rig {

namespace {

template<class Row>
std::string rows(int count, Row row) {
  std::string text;
  for (int at = 0; at < count; ++at)
    text += (at == 0 ? "[" : ",") + row(at);
  return text + "]";
}

} // namespace

TEST_CASE("binance: open orders come in one dear answer, in which two symbols may share an id") {
  rig one;
  one.go_live();
  one.venue->list_open_orders(one.now, one);
  CHECK((one.asked.at(0).weight == 40 && !one.asked.at(0).is_urgent));
  one.answer("[" + order_row() + "," + order_row({{"symbol", "ETHUSDT"}, {"clientOrderId", "b"}}) + ",7]");
  const auto listed = one.take<orders_listed>();
  CHECK((listed.orders.size() == 2 && listed.unreadable == 1 && listed.exchange_ms == 0));
}

TEST_CASE("binance: after the first list, only the symbols in use are listed") {
  rig one;
  one.go_live();
  one.venue->list_open_orders(one.now, one);
  one.answer("[" + order_row() + "]");
  one.take<orders_listed>();
  one.venue->query_label("b", "ETHUSDT", one.now, one);
  one.answer(error_body(-2013), 400);
  one.take<orders_listed>();
  one.venue->list_open_orders(one.now, one);
  REQUIRE(one.asked.size() == 2);
  CHECK((one.asked.at(0).weight == 1 && one.asked.at(1).weight == 1));
  CHECK(one.answer("[" + order_row() + "]").starts_with("/fapi/v1/openOrders?symbol=BTCUSDT&"));
  SUBCASE("the answers make one list") {
    CHECK(one.answer("[" + order_row({{"symbol", "ETHUSDT"}}) + ",7]").starts_with("/fapi/v1/openOrders?symbol=ETH"));
    const auto listed = one.take<orders_listed>();
    CHECK((listed.orders.size() == 2 && listed.unreadable == 1));
  }
  SUBCASE("a symbol that does not exist has no orders") {
    one.answer(error_body(-1121), 400);
    CHECK(one.take<orders_listed>().orders.size() == 1);
  }
  SUBCASE("a part that fails leaves no list") {
    one.answer("", 500);
    CHECK(one.take<request_failed>().disposition == disposition::unknown);
  }
}

TEST_CASE("binance: the whole account is listed again after five minutes, and with many symbols") {
  rig one;
  one.go_live();
  const auto weight_of_list = [&one](const std::string& body, int status = 200) {
    one.venue->list_open_orders(one.now, one);
    const auto weight = one.asked.at(0).weight;
    one.answer(body, status);
    return weight;
  };
  CHECK(weight_of_list("[" + order_row() + ",7]") == 40);
  CHECK(weight_of_list("[]") == 40); // the first was not whole
  CHECK(weight_of_list("[]") == 1);
  one.now.steady += 5min;
  CHECK(weight_of_list("", 500) == 40);
  CHECK(weight_of_list("[]") == 1);
  for (int more = 0; more < 8; ++more)
    one.feed(1, update({{"s", "COIN" + std::to_string(more)}}));
  CHECK(weight_of_list("[]") == 40);
}

TEST_CASE("binance: the lists of the symbols stand in for a whole list that finds no weight") {
  rig one;
  one.go_live();
  one.venue->list_open_orders(one.now, one);
  CHECK_FALSE(one.asked.at(0).is_optional);
  one.answer("[" + order_row() + "]");
  one.events.clear();
  one.now.steady += 5min;
  one.venue->list_open_orders(one.now, one);
  CHECK((one.asked.at(0).weight == 40 && one.asked.at(0).is_optional));
  one.reply({.fault = "not asked", .sent = false});
  CHECK(one.answer("[" + order_row() + "]").starts_with("/fapi/v1/openOrders?symbol=BTCUSDT"));
  CHECK(one.take<orders_listed>().orders.size() == 1);
}

TEST_CASE("binance: reconnects within a minute pay for the whole account's list once") {
  auto config = trading();
  config.listing = std::make_shared<venues::listing_state>();
  const auto weight_after = [&config](base::duration span) {
    rig one{config};
    one.go_live();
    one.now.steady += span;
    one.venue->list_open_orders(one.now, one);
    const auto weight = one.asked.at(0).weight;
    one.answer("[" + order_row() + "]");
    return weight;
  };
  CHECK(weight_after(0s) == 40);
  CHECK(weight_after(59s) == 1);
  SUBCASE("but again after that") {
    CHECK(weight_after(61s) == 40);
  }
  SUBCASE("but again with another key") {
    config.client_id = "another";
    CHECK(weight_after(1s) == 40);
  }
}

TEST_CASE("binance: of connections that start together, one pays for the whole account's list") {
  auto config = trading();
  config.listing = std::make_shared<venues::listing_state>();
  rig first{config};
  rig second{config};
  for (auto* each : {&first, &second}) {
    each->go_live();
    each->venue->list_open_orders(each->now, *each);
  }
  const auto weights_after = [&second](base::duration span) {
    second.now.steady += span;
    REQUIRE(second.venue->next_due() <= second.now.steady);
    second.venue->tick(second.now, second);
    std::int64_t sum = 0;
    for (const auto& each : second.asked)
      sum += each.weight;
    return sum;
  };
  CHECK(first.asked.at(0).weight == 40);
  CHECK(weights_after(10ms) == 0);
  SUBCASE("the other lists the symbols of that answer, and its own") {
    second.venue->expect_orders_in("ETHUSDT");
    first.answer("[" + order_row() + "]");
    CHECK(weights_after(10ms) == 2);
  }
  SUBCASE("the other asks even if no symbol is in use") {
    first.answer("[]");
    CHECK(weights_after(10ms) == 1);
  }
  SUBCASE("the other pays if that list fails") {
    first.answer("", 500);
    CHECK(weights_after(10ms) == 40);
  }
  SUBCASE("the other pays if no answer comes") {
    CHECK(weights_after(venues::listing_state::whole_awaited) == 40);
  }
}

TEST_CASE("binance: what is no list is never taken for an empty one") {
  rig one;
  one.go_live();
  for (const auto* body : {"", "null", "{}", "[", "<html>", R"({"code":-1007,"msg":"x"})"}) {
    one.venue->list_open_orders(one.now, one);
    one.answer(body);
    CHECK(one.take<request_failed>().disposition == disposition::unknown);
  }
}

TEST_CASE("binance: only -2013 says that an order is not there") {
  rig one;
  one.go_live();
  one.venue->query_label("a", "BTCUSDT", one.now, one);
  CHECK(one.answer(error_body(-2013), 400).starts_with("/fapi/v1/order?symbol=BTCUSDT&origClientOrderId=a&"));
  const auto absent = one.take<orders_listed>();
  CHECK((absent.orders.empty() && absent.unreadable == 0));
  one.venue->look_up_order({"ETHUSDT", "11", "b"}, one.now, one);
  one.answer(order_row());
  const auto another = one.take<orders_listed>();
  CHECK((another.orders.empty() && another.unreadable == 1));
  one.venue->look_up_order({"BTCUSDT", "11", "a"}, one.now, one);
  one.answer(order_row());
  CHECK(one.take<orders_listed>().orders.size() == 1);
}

// ccxt/ccxt#6615: an order that the look-up denies is still named by its trade.
TEST_CASE("binance: trades take their labels from their orders") {
  rig one;
  one.go_live();
  one.venue->list_fills_since("BTCUSDT", start_ms - 1000, one.now, one);
  one.answer("[" + trade_row(2, 11) + "," + trade_row(1, 9, start_ms - 5) + "]");
  CHECK(one.answer("[" + order_row() + "]").starts_with("/fapi/v1/allOrders?symbol=BTCUSDT&limit=1000&orderId=9&"));
  CHECK(one.asked.at(0).target.starts_with("/fapi/v1/order?symbol=BTCUSDT&orderId=9&"));
  SUBCASE("one that is too old for the list is asked for by itself") {
    one.answer(order_row({{"orderId", "=9"}, {"clientOrderId", "old"}}));
    const auto listed = one.take<fills_listed>();
    CHECK((listed.fills.at(0).label == "old" && listed.fills.at(1).label == "a" && listed.unreadable == 0 &&
           !listed.has_more));
  }
  SUBCASE("a trade without an order leaves the list no proof") {
    one.answer(error_body(-2013), 400);
    CHECK(one.take<fills_listed>().unreadable == 1);
  }
}

TEST_CASE("binance: the label of an order that was listed is not asked for again") {
  rig one;
  one.go_live();
  one.venue->list_open_orders(one.now, one);
  one.answer("[" + order_row() + "]");
  one.take<orders_listed>();
  one.venue->list_fills_since("BTCUSDT", start_ms - 1000, one.now, one);
  one.answer("[" + trade_row(2, 11) + "]");
  CHECK(one.asked.empty());
  CHECK(one.take<fills_listed>().fills.at(0).label == "a");
}

TEST_CASE("binance: a span of trades is cut until it fits a page, and goes on from there") {
  rig one;
  one.go_live();
  one.venue->list_fills_since("BTCUSDT", start_ms - 2000, one.now, one);
  const auto full = rows(1000, [](int at) { return trade_row(at, 11, start_ms - 2000 + at); });
  one.answer(full);
  SUBCASE("it fits") {
    CHECK(has(one.answer("[]"), "&endTime=" + std::to_string(start_ms - 1501) + "&"));
    const auto listed = one.take<fills_listed>();
    CHECK((listed.has_more && listed.next_ms() == start_ms - 1500));
  }
  SUBCASE("it never does") {
    for (int pages = 0; !one.asked.empty(); one.answer(full))
      REQUIRE(++pages < 20);
    CHECK(has(one.take<request_failed>().text, "do not end"));
  }
}

TEST_CASE("binance: the search for labels is bounded, and the next page gets further") {
  rig one;
  one.go_live();
  one.venue->list_fills_since("BTCUSDT", start_ms - 2000, one.now, one);
  one.answer(rows(40, [](int at) { return trade_row(at, at, start_ms - 1000 + at); }));
  for (int id = 0; !one.asked.empty(); ++id)
    one.answer("[" + order_row({{"orderId", "=" + std::to_string(id)}}) + "]");
  const auto listed = one.take<fills_listed>();
  CHECK((listed.fills.size() == 24 && listed.has_more && listed.next_ms() == start_ms - 976));
}

TEST_CASE("binance: one list of the income serves all connections that were waiting for it") {
  auto config = trading();
  config.listing = std::make_shared<venues::listing_state>();
  std::array<rig, 3> all{rig{config}, rig{config}, rig{config}};
  auto since_ms = start_ms;
  for (auto& each : all) {
    each.go_live();
    each.pass(&each == all.data() ? 0ms : 1ms);
    each.venue->list_fills_since({}, since_ms -= 1000, each.now, each);
  }
  all[0].answer("[]"); // it was asked for before the others wanted it
  all[2].pass(2900ms);
  CHECK((all[2].asked.empty() && all[2].all<fills_listed>().empty()));
  all[1].pass(3010ms);
  const auto row = R"([{"symbol":"ETHUSDT","income":"-1","time":)" + std::to_string(start_ms - 2500) + "}]";
  CHECK(has(all[1].answer(row), "startTime=" + std::to_string(since_ms)));
  CHECK(all[1].take<fills_listed>().fills.empty());
  all[2].pass(200ms);
  CHECK((all[2].asked.empty() && all[2].take<fills_listed>().fills.size() == 1));
}

TEST_CASE("binance: the trades of the whole account are told by its income, page by page") {
  rig one;
  one.go_live();
  one.venue->list_fills_since({}, start_ms - 2000, one.now, one);
  const auto income = [](int at) {
    return std::string{R"({"symbol":")"} + (at == 0 ? "" : "ETHUSDT") + R"(","income":"-1","time":)" +
           std::to_string(start_ms - 2000 + at) + "}";
  };
  CHECK(one.answer(rows(1000, income)).starts_with("/fapi/v1/income?limit=1000&startTime="));
  const auto listed = one.take<fills_listed>();
  REQUIRE(listed.fills.size() == 999);
  CHECK((listed.fills.front().instrument == "ETHUSDT" && (listed.fills.front().lacks & venues::field_label) != 0));
  CHECK((listed.has_more && listed.next_ms() == start_ms - 1001));
  one.venue->list_fills_since({}, listed.next_ms(), one.now, one);
  one.answer(rows(2, income));
  CHECK_FALSE(one.take<fills_listed>().has_more);
}

TEST_CASE("binance: old trades are read in spans of seven days") {
  rig one;
  one.go_live();
  one.venue->list_fills_since("BTCUSDT", 0, one.now, one);
  one.answer("[]");
  CHECK(one.take<fills_listed>().next_ms() == start_ms - 1 - std::int64_t{82} * 86'400'000);
  one.venue->list_order_fills({"BTCUSDT", "11", "a"}, true, one.now, one);
  int spans = 0;
  for (; !one.asked.empty(); ++spans)
    CHECK(has(one.answer("[" + trade_row(1, 11) + (spans == 0 ? "," + trade_row(2, 12) : "") + "]"), "orderId=11"));
  const auto listed = one.take<fills_listed>();
  CHECK((spans == 13 && listed.fills.size() == 1 && listed.fills[0].label == "a" && listed.unreadable == 1));
}

TEST_CASE("binance: closed orders page backwards, and end where a page repeats") {
  rig one;
  one.go_live();
  const auto page = rows(1000, [](int at) {
    return order_row({{"orderId", "=" + std::to_string(at)},
                      {"time", "=" + std::to_string(500 + at)},
                      {"status", at == 3 ? "NEW" : "FILLED"}});
  });
  one.venue->list_closed_orders("BTCUSDT", false, one.now, one);
  one.answer(page);
  const auto first = one.take<orders_listed>();
  CHECK((first.orders.size() == 999 && first.has_more));
  one.venue->list_more_closed_orders("BTCUSDT", 999, one.now, one);
  CHECK(has(one.answer(page), "endTime=500&"));
  CHECK(!one.take<orders_listed>().has_more);
}

TEST_CASE("binance: a mass cancel names each symbol, also one whose order no list shows yet") {
  rig one;
  one.go_live();
  one.place(0, "ETHUSDT");
  one.venue->cancel_all({}, one.now, one);
  CHECK(one.asked.at(0).is_urgent); // its list may use the reserve of weight
  one.answer("[" + order_row() + "," + order_row({{"orderId", "=12"}}) + "]");
  CHECK((one.asked.at(0).method == "DELETE" && one.asked.at(0).is_urgent));
  CHECK(one.answer(error_body(200)).starts_with("/fapi/v1/allOpenOrders?symbol=BTCUSDT&"));
  SUBCASE("done") {
    CHECK(has(one.answer(error_body(200)), "ETHUSDT"));
    CHECK(one.take<all_cancelled>().count == 2);
  }
  SUBCASE("done in part") {
    one.answer(error_body(-1008), 503);
    CHECK(one.take<request_failed>().disposition == disposition::unknown);
  }
}

TEST_CASE("binance: the mass cancel of a symbol leaves although its orders cannot be listed") {
  rig one;
  one.go_live();
  one.venue->cancel_all("BTCUSDT", one.now, one);
  one.answer("", 502);
  one.answer(error_body(200));
  CHECK(one.take<all_cancelled>().count == 0);
}

TEST_CASE("binance: balances, and the account's name among them") {
  const std::string body =
      R"([{"accountAlias":"SgsR","asset":"USDT","balance":"100","crossUnPnl":"-1.5","availableBalance":"80"}])";
  rig one;
  one.go_live();
  one.venue->list_balances(one.now, one);
  one.answer(R"({"assets":[{"asset":"USDT","walletBalance":"100","unrealizedProfit":"-1.5","crossUnPnl":"-1",)"
             R"("availableBalance":"80",)"
             R"("initialMargin":"18.5","maintMargin":"2"}],"positions":[]})");
  const auto balance = one.take<balances_listed>().balances.at(0);
  CHECK((balance.initial_margin == number("18.5") && balance.maintenance_margin == number("2")));
  CHECK((balance.currency == "USDT" && balance.equity == number("98.5") && balance.available == number("80")));
  one.venue->read(binance::registry_row.account.method, "{}", one.now, one);
  one.answer(body);
  CHECK(binance::account_id_in(one.shown) == "SgsR");
  CHECK(one.venue->read("/sapi/v1/capital", "{}", one.now, one) == 0);
}

TEST_CASE("binance: an instrument that is too fine is refused by name, and the rest stay") {
  rig one{watching({})};
  one.venue->list_instruments({}, one.now, one);
  one.answer(R"({"symbols":[{"symbol":"TINY","status":"TRADING","filters":[)"
             R"({"tickSize":"1e-19","filterType":"PRICE_FILTER"}]},)"
             R"({"symbol":"A_270326","status":"SETTLING","deliveryDate":1806048000000,"filters":[)"
             R"({"filterType":"LOT_SIZE","stepSize":"0.1","minQty":"1","maxQty":"900"},)"
             R"({"stepSize":"5","maxQty":"120","filterType":"MARKET_LOT_SIZE"}]}]})");

  const auto listed = one.take<instruments_listed>();
  CHECK(listed.instruments.at(0).unusable == "TINY cannot be traded: its tickSize has more than 18 decimal places");
  const auto& rules = listed.instruments.at(1);
  CHECK((rules.unusable.empty() && rules.amount_step == number("0.1") && rules.expires_ms == 1'806'048'000'000 &&
         rules.state == instrument_state::paused));
  CHECK((rules.amount_max == number("900") && rules.market_amount_max == number("120")));
}

TEST_CASE("binance: a balance that does not fit fails the list") {
  rig one;
  one.go_live();
  one.venue->list_balances(one.now, one);
  one.answer(R"({"assets":[{"asset":"USDT","walletBalance":"1"},)"
             R"({"asset":"PEPE","walletBalance":"1000000000000000000"}]})");
  CHECK(one.take<request_failed>().text.starts_with("a balance does not fit"));
}

} // namespace cafnode::test::binance_rig
