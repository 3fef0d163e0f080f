#include "tests/actors/venues/okx_rig.hpp"

namespace cafnode::test::okx_rig {

namespace {

class live_rig {
public:
  live_rig() { one.go_live(); }

  rig one;
};

std::string orders(int from, int count) {
  std::string rows;
  for (int id = from; id > from - count; --id)
    rows += (rows.empty() ? "" : ",") + order_row({{"ordId", std::to_string(id)}});
  return rows;
}

std::string results(const std::vector<std::string>& codes) {
  std::string rows;
  for (const auto& code : codes)
    rows += (rows.empty() ? "" : ",") + object({{"sCode", code}});
  return R"({"code":"2","data":[)" + rows + "]}";
}

} // namespace

TEST_CASE_FIXTURE(live_rig, "okx: open orders are read backwards until an empty page, each once") {
  one.venue->list_open_orders(one.now, one);
  CHECK(one.answer(orders(9, 2)) == "/api/v5/trade/orders-pending?instType=SWAP&limit=100");
  CHECK(has(one.answer(orders(8, 2)), "&after=8"));
  CHECK(one.events.empty());
  CHECK(has(one.answer(), "&after=7"));
  const auto listed = one.take<orders_listed>();
  CHECK((listed.orders.size() == 3 && listed.unreadable == 0 && listed.exchange_ms == 0));
}

TEST_CASE_FIXTURE(live_rig, "okx: a list that breaks off, repeats or never ends is a failure, never a short list") {
  one.venue->list_open_orders(one.now, one);
  one.answer(orders(1000, 1));
  std::string word;
  SUBCASE("an error") {
    one.refuse(50026, 500);
  }
  SUBCASE("no JSON") {
    one.reply({0, 200, "<html>"});
  }
  SUBCASE("no list") {
    one.reply({0, 200, R"({"code":"0","data":null})"});
  }
  SUBCASE("repeats") {
    one.answer(orders(1000, 1));
    word = "repeat";
  }
  SUBCASE("never ends") {
    for (int id = 999; !one.asked.empty(); --id)
      one.answer(orders(id, 1));
    word = "more than 400 pages";
  }
  CHECK(one.all<orders_listed>().empty());
  CHECK(has(one.take<request_failed>().text, word));
}

TEST_CASE_FIXTURE(live_rig, "okx: only 51603 says that there is no order under a label") {
  const auto look_up = [this] { one.venue->query_label("a", swap_name, one.now, one); };
  look_up();
  CHECK(one.refuse(51603) == "/api/v5/trade/order?instId=BTC-USDT-SWAP&clOrdId=a");
  const auto absent = one.take<orders_listed>();
  CHECK((absent.orders.empty() && absent.unreadable == 0));
  for (const auto& rows : {std::string{}, order_row({{"clOrdId", "b"}})}) {
    look_up();
    one.answer(rows);
    CHECK(one.take<orders_listed>().unreadable == 1);
  }
  look_up();
  one.answer(order_row());
  CHECK(one.take<orders_listed>().orders.size() == 1);
  look_up(); // of an instrument that has expired
  one.refuse(51001);
  CHECK(has(one.answer(order_row({{"ordId", "2"}, {"clOrdId", "b"}}) + ',' + order_row({{"state", "filled"}})),
            "orders-history"));
  one.answer();
  CHECK(one.take<orders_listed>().orders.at(0).state == order_state::filled);
}

TEST_CASE_FIXTURE(live_rig, "okx: trades come oldest first, and old ones from the archive") {
  one.venue->list_fills_since(swap_name, start_ms - 1000, one.now, one);
  CHECK(has(one.answer(fill_row(9) + ',' + fill_row(8, {{"fee", "-0.5"}})),
            "fills?instType=SWAP&instId=BTC-USDT-SWAP&limit=100&begin=1799999998999"));
  CHECK(has(one.answer(fill_row(7, {{"tradeId", "-3"}, {"clOrdId", ""}})), "&after=8"));
  one.answer();
  const auto listed = one.take<fills_listed>();
  REQUIRE(listed.fills.size() == 3);
  CHECK((listed.fills[0].trade_id == "-3" && listed.fills[1].fee == number("0.5") && !listed.has_more));
  one.venue->list_fills_since(swap_name, start_ms - 400'000'000, one.now, one);
  CHECK(has(one.answer(), "fills-history"));
  const auto old = one.take<fills_listed>();
  REQUIRE(old.has_more);
  one.venue->list_fills_since(swap_name, old.next_ms(), one.now, one);
  CHECK(has(one.answer(), "/fills?"));
  one.venue->list_order_fills({swap_name, "1", "a"}, true, one.now, one);
  CHECK(one.answer() == "/api/v5/trade/fills-history?instType=SWAP&limit=100&ordId=1");
}

TEST_CASE_FIXTURE(live_rig, "okx: closed orders go on where their last page ended") {
  one.venue->list_closed_orders(swap_name, false, one.now, one);
  one.answer(orders(500, 100));
  CHECK(one.take<orders_listed>().has_more);
  one.venue->list_more_closed_orders(swap_name, 100, one.now, one);
  CHECK(has(one.answer(orders(400, 1)), "&after=401"));
  one.answer();
  const auto rest = one.take<orders_listed>();
  CHECK((rest.orders.size() == 1 && !rest.has_more));
}

TEST_CASE_FIXTURE(live_rig, "okx: the first page of closed orders costs one request, also if it is short") {
  one.venue->list_closed_orders(swap_name, false, one.now, one);
  one.answer(orders(500, 8));
  const auto first = one.take<orders_listed>();
  CHECK((first.orders.size() == 8 && first.has_more && one.asked.empty()));
}

TEST_CASE_FIXTURE(live_rig, "okx: a query that is over the rate or out of date waits, and is tried three times") {
  one.venue->list_balances(one.now, one);
  one.refuse(50011, 429);
  CHECK(one.asked.empty());
  one.pass(1100ms);
  one.refuse(50102, 401);
  CHECK(one.asked.at(0).target == "/api/v5/public/time");
  one.tell_time();
  one.pass(500ms);
  one.refuse(50011);
  CHECK(one.take<request_failed>().reason == refusal_reason::over_budget);
  one.pass(2s);
  CHECK(one.asked.empty());
}

TEST_CASE_FIXTURE(live_rig, "okx: trades of the other margin mode are marked, by the stream or by their bills") {
  fields second{{"ordId", "2"}};
  SUBCASE("the stream has told of that mode") {
    for (const std::string mode : {"cross", "isolated"}) {
      one.push("orders", order_row({{"tdMode", mode},
                                    {"ordId", mode},
                                    {"tradeId", mode},
                                    {"fillPx", "1"},
                                    {"fillSz", "1"},
                                    {"accFillSz", "1"}}));
      CHECK(one.take<filled>().fill.is_of_other_position == (mode == "isolated"));
    }
  }
  SUBCASE("a liquidation is the first sign of it") {
    second["subType"] = "104";
  }
  one.venue->list_fills_since(swap_name, start_ms - 100, one.now, one);
  one.answer(fill_row(start_ms - 1, second) + ',' + fill_row(start_ms - 2));
  one.answer();
  CHECK(has(one.answer(R"({"billId":"9","ordId":"2","mgnMode":"isolated"})"),
            "bills?instType=SWAP&instId=BTC-USDT-SWAP&limit=100&mgnMode=isolated"));
  one.answer();
  const auto fills = one.take<fills_listed>().fills;
  CHECK((fills.size() == 2 && !fills.at(0).is_of_other_position && fills.at(1).is_of_other_position));
}

TEST_CASE_FIXTURE(
    live_rig, "okx: the position of the other margin mode is told, and not counted; balances and the account's id") {
  const fields position{{"instId", swap_name}, {"pos", "-3"}, {"posSide", "net"}, {"mgnMode", "cross"}};
  one.venue->list_positions(one.now, one);
  one.answer(object(position) + ',' + object(position, {{"pos", "1"}, {"mgnMode", "isolated"}}));
  CHECK(has(one.all<upkeep_failed>().at(0).text, "another margin mode"));
  const auto held = one.take<positions_listed>();
  CHECK((held.positions.size() == 1 && held.positions.at(0).size == number("-3")));
  CHECK((held.of_all_modes.size() == 1 && held.of_all_modes.at(0).size == number("-2")));
  one.venue->list_balances(one.now, one);
  one.answer(R"({"details":[{"ccy":"USDT","cashBal":"10.123456789","eq":"11","availBal":"9"}]})");
  const auto coin = one.take<balances_listed>().balances.at(0);
  CHECK((coin.balance == number("10.123456789") && coin.equity == number("11") && coin.available == number("9")));
  one.venue->read(okx::registry_row.account.method, "{}", one.now, one);
  one.pass(2200ms);
  CHECK((one.asked.empty() && has(one.shown, "net_mode"))); // the answer of the login
  one.venue->read(okx::registry_row.account.method, "{}", one.now, one);
  one.answer(R"({"uid":"447","mainUid":"1"})");
  CHECK(okx::account_id_in(one.shown) == "447");
}

TEST_CASE_FIXTURE(live_rig, "okx: instruments tell what a contract holds, and one that is too fine is marked") {
  one.venue->list_instruments({}, one.now, one);
  one.answer(instrument_row() + ',' + fine_instrument() + ',' +
             instrument_row({{"instId", "BTC-USD-301227"},
                             {"ctType", "inverse"},
                             {"ctVal", "10"},
                             {"ctMult", "10"},
                             {"maxLmtSz", "900"},
                             {"maxMktSz", "120"},
                             {"expTime", "5"},
                             {"state", "suspend"}}));
  CHECK(one.all<protocol_fault>().empty());
  const auto all = one.take<instruments_listed>().instruments;
  REQUIRE(all.size() == 3);
  CHECK((all[0].unit_size == number("0.01") && !all[0].is_inverse && all[0].tick == number("0.1") &&
         all[0].unusable.empty()));
  CHECK(has(all[1].unusable, "DUST-USDT-SWAP"));
  CHECK((all[2].amount_max == number("900") && all[2].market_amount_max == number("120")));
  CHECK((all[2].unit_size == number("100") && all[2].is_inverse && all[2].expires_ms == 5 &&
         all[2].state == instrument_state::paused));
}

TEST_CASE_FIXTURE(live_rig, "okx: cancel all lists the orders and cancels them in batches, within the rate") {
  one.venue->cancel_all(swap_name, one.now, one);
  CHECK(has(one.answer(orders(21, 21)), "instId=BTC-USDT-SWAP"));
  one.answer();
  std::vector<std::string> codes(20, "0");
  codes[0] = "51400";
  codes[1] = "50011";
  one.reply({0, 200, results(codes)});
  CHECK(one.asked.empty());
  one.pass(1100ms);
  CHECK(one.asked.at(0).body == R"([{"instId":"BTC-USDT-SWAP","ordId":"1"},{"instId":"BTC-USDT-SWAP","ordId":"20"}])");
  SUBCASE("to the end") {
    one.reply({0, 200, results({"0", "0"})});
    CHECK(one.take<all_cancelled>().count == 20);
  }
  SUBCASE("and not for ever") {
    while (!one.asked.empty()) {
      one.refuse(50011, 429);
      one.pass(1100ms);
    }
    CHECK(one.take<request_failed>().disposition == disposition::unknown);
  }
}

TEST_CASE_FIXTURE(live_rig, "okx: a balance that does not fit fails the list") {
  one.venue->list_balances(one.now, one);
  one.answer(R"({"details":[{"ccy":"PEPE","cashBal":"1000000000000000000","eq":"1","availBal":"1"}]})");
  CHECK(one.take<request_failed>().text.starts_with("a balance does not fit"));
}

} // namespace cafnode::test::okx_rig
