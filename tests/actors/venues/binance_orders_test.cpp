#include "tests/actors/venues/binance_rig.hpp"

namespace cafnode::test::binance_rig {

TEST_CASE("binance: an order is signed for what is left of its deadline, and its answer tells what it is") {
  rig one;
  one.go_live();
  const auto id = one.place(start_ms + 1500);
  CHECK(one.sent[0].at(0).starts_with(
      R"({"id":1,"method":"order.place","params":{"apiKey":"key","newClientOrderId":"a","newOrderRespType":"RESULT",)"
      R"("positionSide":"BOTH","price":"100.5","quantity":"2","recvWindow":1501,"side":"BUY","symbol":"BTCUSDT",)"
      R"("timeInForce":"GTC","timestamp":1799999999999,"type":"LIMIT","signature":")"));
  one.accept(id, order_row());
  const auto accepted = one.take<order_accepted>();
  CHECK((accepted.request == id && accepted.order.order_id == "11" && accepted.order.state == order_state::open &&
         accepted.order.lacks == 0));
  one.place(start_ms + 600'000);
  CHECK(has(one.sent[0].at(1), R"("recvWindow":60000,)"));
}

// nautechsystems/nautilus_trader#917
TEST_CASE("binance: a stalled thread does not prolong a deadline") {
  rig one;
  one.go_live();
  one.pass(2s);
  CHECK((one.place(start_ms + 1500) == 0 && one.sent[0].empty()));
}

// nautechsystems/nautilus_trader#4215
TEST_CASE("binance: an outcome that Binance does not know is unknown, and nothing is sent again") {
  for (const auto& [code, status] :
       {std::pair{-1007, 408}, {-1007, 400}, {-1006, 400}, {-1000, 503}, {-2010, 500}, {-77777, 400}}) {
    rig one;
    one.go_live();
    const auto id = one.place();
    one.feed(1, update({{"X", "FILLED"}, {"x", "TRADE"}, {"z", "2"}, {"l", "2"}, {"L", "100"}, {"t", "=5"}}));
    one.refuse(id, code, status, "Unknown error, please check your request or try again later.");
    one.pass(20s);
    CHECK((one.all<filled>().size() == 1 && one.sent[0].size() == 1));
    CHECK(one.take<request_failed>().disposition == disposition::unknown);
  }
}

TEST_CASE("binance: refusals have their meaning") {
  struct row {
    int code;
    int status;
    disposition how;
    refusal_reason why = refusal_reason::none;
  };

  rig one;
  one.go_live();
  for (const auto& each : std::vector<row>{{-4116, 400, disposition::duplicate},
                                           {-2011, 400, disposition::gone},
                                           {-1008, 503, disposition::retry},
                                           {-5028, 400, disposition::retry, refusal_reason::expired},
                                           {-5022, 400, disposition::reprice, refusal_reason::would_cross},
                                           {-4164, 400, disposition::reject, refusal_reason::bad_amount},
                                           {-2019, 400, disposition::reject, refusal_reason::no_funds},
                                           {-1015, 429, disposition::retry, refusal_reason::over_budget}}) {
    one.refuse(one.place(), each.code, each.status);
    const auto failed = one.take<request_failed>();
    CHECK((failed.code == each.code && failed.disposition == each.how && failed.reason == each.why));
  }
  one.refuse(one.place(), -1001, 503, "Service Unavailable.");
  CHECK((one.take<request_failed>().disposition == disposition::retry && !one.ended));
}

TEST_CASE("binance: an answer that is late, cannot be read or never comes leaves the order unknown") {
  rig one;
  one.go_live();
  const auto id = one.place();
  SUBCASE("late") {
    one.pass(5s);
    one.accept(id, order_row());
    CHECK((one.all<order_accepted>().empty() && one.all<protocol_fault>().empty() &&
           has(one.sent[0].back(), "session.status")));
  }
  SUBCASE("unreadable") {
    one.accept(id, "[]");
  }
  SUBCASE("never") {
    one.venue->abandon(one.now, one);
  }
  CHECK((one.take<request_failed>().disposition == disposition::unknown && one.venue->pending() == 0));
}

TEST_CASE("binance: an order that Binance has no kind for is refused unsent") {
  rig one;
  one.go_live();
  one.venue->place(
      {.instrument = "BTCUSDT", .amount = {}, .price = {}, .label = "a", .tif = time_in_force::good_til_day}, one.now,
      one);
  one.pass(1ms);
  CHECK((one.take<request_failed>().reason == refusal_reason::bad_request && one.sent[0].empty()));
}

TEST_CASE("binance: edits and cancels name the symbol beside the id") {
  rig one;
  one.go_live();
  one.edit();
  one.venue->cancel_order({"ETHUSDT", "11", "b"}, one.now, one);
  one.venue->cancel_order({"ETHUSDT", "", "b"}, one.now, one);
  CHECK(has(one.sent[0].at(0),
            R"("orderId":11,"price":"101","quantity":"2","recvWindow":5000,"side":"SELL","symbol":"BTCUSDT")"));
  CHECK(has(one.sent[0].at(1), R"("orderId":11,"recvWindow":5000,"symbol":"ETHUSDT")"));
  CHECK(has(one.sent[0].at(2), R"("origClientOrderId":"b","recvWindow")"));
}

TEST_CASE("binance: an edit can cancel") {
  rig one;
  one.go_live();
  for (const auto* status : {"CANCELED", "EXPIRED"}) {
    one.accept(one.edit(), order_row({{"status", status}, {"timeInForce", "GTX"}}));
    const auto order = one.take<order_accepted>().order;
    CHECK((order.state == order_state::cancelled && order.cause() == cancel_cause::edit));
  }
}

TEST_CASE("binance: an edit that changes nothing is answered with the order") {
  rig one;
  one.go_live();
  const auto id = one.edit();
  one.refuse(id, -5027);
  one.refuse(id, -5027);
  CHECK((one.events.empty() && one.sent[0].size() == 2 && has(one.sent[0].at(1), "order.status")));
  one.accept(id, order_row({{"price", "101"}}));
  CHECK(one.take<order_accepted>().order.price == number("101"));
}

TEST_CASE("binance: both counts of orders correct the budget") {
  rig one;
  one.go_live();
  one.accept(
      one.place(), order_row(),
      R"(,"rateLimits":[{"rateLimitType":"ORDERS","interval":"MINUTE","intervalNum":1,"limit":1200,"count":1195},)"
      R"({"rateLimitType":"ORDERS","interval":"SECOND","intervalNum":10,"limit":300,"count":20}])");
  const auto told = one.all<rate_reported>();
  CHECK((told.at(0).window == 10s && told.at(0).limit == 300 && told.at(0).remaining == 280));
  CHECK((told.at(1).window == 60s && told.at(1).remaining == 5));
  one.events.clear();
  one.refuse(one.place(), -1015, 429);
  CHECK(one.take<rate_reported>().remaining == 0);
}

TEST_CASE("binance: a trade is told before its order, once, and with its label") {
  rig one;
  one.go_live();
  one.feed(1, R"({"e":"TRADE_LITE","s":"BTCUSDT","c":"a","L":"100","l":"1","t":5,"i":11})");
  one.feed(1, update({{"X", "PARTIALLY_FILLED"},
                      {"x", "TRADE"},
                      {"z", "1.5"},
                      {"l", "1"},
                      {"L", "100"},
                      {"t", "=5"},
                      {"n", "0.02"},
                      {"N", "USDT"},
                      {"m", "=true"}}));
  REQUIRE(one.events.size() == 2);
  const auto fill = std::get<filled>(one.events[0]).fill;
  CHECK((fill.trade_id == "5" && fill.order_id == "11" && fill.label == "a" && fill.amount == number("1")));
  CHECK((fill.price == number("100") && fill.fee == number("0.02") && fill.fee_currency == "USDT" && fill.maker));
  CHECK(std::get<order_updated>(one.events[1]).order.filled == number("1.5"));
}

TEST_CASE("binance: an order that has ended says why, and no cancel is taken for a loss") {
  rig one;
  one.go_live();
  for (const auto& [changes, cause] :
       std::vector<std::pair<fields, cancel_cause>>{{{{"X", "CANCELED"}}, cancel_cause::user},
                                                    {{{"X", "EXPIRED_IN_MATCH"}}, cancel_cause::self_trade},
                                                    {{{"X", "EXPIRED"}, {"f", "IOC"}}, cancel_cause::not_filled},
                                                    {{{"X", "EXPIRED"}, {"er", "4"}}, cancel_cause::reduce_only},
                                                    {{{"X", "EXPIRED"}, {"er", "5"}}, cancel_cause::liquidation},
                                                    {{{"X", "CANCELED"}, {"er", "7"}}, cancel_cause::expired},
                                                    {{{"X", "EXPIRED"}, {"er", "77"}}, cancel_cause::other}}) {
    one.feed(1, update(changes));
    CHECK(one.take<order_updated>().order.cause() == cause);
  }
}

TEST_CASE("binance: an update keeps nothing of the one before") {
  rig one;
  one.go_live();
  one.feed(1, update({{"X", "CANCELED"}, {"ap", "9"}, {"R", "=true"}, {"f", "GTX"}, {"p", "x"}}));
  CHECK(one.take<order_updated>().order.lacks == field_price);
  one.feed(1, update({{"x", "AMENDMENT"}}));
  const auto order = one.take<order_updated>().order;
  CHECK((order.cancel_reason.empty() && order.average_price.is_zero() && order.created_ms == 0));
  CHECK((!order.reduce_only && !order.post_only && order.lacks == 0));
}

TEST_CASE("binance: a liquidation is a warning, and no fill") {
  rig one;
  one.go_live();
  one.feed(1,
           update({{"c", "autoclose-17"}, {"X", "FILLED"}, {"x", "CALCULATED"}, {"l", "2"}, {"L", "90"}, {"t", "=6"}}));
  CHECK(one.events.size() == 1);
  const auto warning = one.take<upkeep_failed>();
  CHECK(has(warning.text, "liquidation: Binance has bought 2 BTCUSDT at 90"));
  CHECK(warning.forced_trade.value().forced == forced_by::liquidation);
}

TEST_CASE("binance: words and events that are not known are faults, and cost nothing else") {
  rig one;
  one.go_live();
  one.feed(1, update({{"X", "PARKED"}}));
  CHECK(one.all<protocol_fault>().at(0).kind == fault_kind::unknown_word);
  CHECK(one.take<order_updated>().order.lacks == field_state);
  one.feed(1, R"({"e":"SOMETHING_NEW"})");
  CHECK((one.take<protocol_fault>().kind == fault_kind::unknown_message && !one.ended));
  for (int often = 0; often < 21; ++often)
    one.feed(0, "<html>");
  CHECK(has(one.end_text, "no JSON"));
}

TEST_CASE("binance: a position is signed, and one in hedge mode stops the connection") {
  rig one;
  one.go_live();
  one.feed(1, R"({"a":{"P":[{"s":"BTCUSDT","pa":"-2","ep":"9","ps":"BOTH"},)"
              R"({"s":"BTCUSDT","pa":"0","ps":"LONG"}]},"e":"ACCOUNT_UPDATE"})");
  CHECK((one.take<position_changed>().position.size == number("-2") && !one.ended));
  SUBCASE("a position") {
    one.feed(1, R"({"e":"ACCOUNT_UPDATE","a":{"P":[{"s":"BTCUSDT","pa":"1","ps":"LONG"}]}})");
  }
  SUBCASE("an order") {
    one.feed(1, update({{"ps", "SHORT"}}));
  }
  CHECK((one.ended == give_up::refused && has(one.end_text, "hedge mode") && one.events.empty()));
}

namespace {

/// A cancel whose answer tells this count of the address's weight.
void hear_weight(rig& one, int count) {
  one.accept(one.venue->cancel_order({"BTCUSDT", "11", "a"}, one.now, one), order_row({{"status", "CANCELED"}}),
             R"(,"rateLimits":[{"rateLimitType":"REQUEST_WEIGHT","interval":"MINUTE","intervalNum":1,"limit":2400,)"
             R"("count":)" +
                 std::to_string(count) + "}]");
  one.sent.clear();
  one.events.clear();
}

} // namespace

TEST_CASE("binance: the last tenth of the socket's weight is kept for cancels, until the minute is over") {
  rig one;
  one.go_live();
  one.pass(1s);
  hear_weight(one, 2160);
  one.place();
  one.pass(1ms);
  CHECK(one.take<request_failed>().reason == refusal_reason::over_budget);
  CHECK(one.sent[0].empty());
  hear_weight(one, 2161);
  one.venue->place(
      {.instrument = "BTCUSDT", .amount = number("2"), .price = number("9"), .label = "x", .reduce_only = true},
      one.now, one);
  CHECK(one.sent[0].size() == 1);
  one.now = one.now + 1min;
  one.place();
  CHECK(one.sent[0].size() == 2);
}

TEST_CASE("binance: cancels that the socket's weight has no room for go in a batch by REST") {
  rig one;
  one.go_live();
  one.pass(1s);
  hear_weight(one, 2391);
  one.venue->cancel_order({"BTCUSDT", "10", "z"}, one.now, one);
  const auto first = one.venue->cancel_order({"BTCUSDT", "11", "a"}, one.now, one);
  const auto second = one.venue->cancel_order({"BTCUSDT", "12", "b"}, one.now, one);
  one.pass(1ms);
  CHECK(one.sent[0].size() == 1);
  REQUIRE(one.asked.size() == 1);
  CHECK((one.asked[0].method == "DELETE" && one.asked[0].is_urgent && one.asked[0].weight == 1));
  CHECK(one.asked[0].target.starts_with("/fapi/v1/batchOrders?symbol=BTCUSDT&orderIdList=%5B11%2C12%5D&"));
  SUBCASE("each has its row") {
    one.answer("[" + order_row({{"status", "CANCELED"}}) + "," + error_body(-2011) + "]");
    CHECK(one.all<order_accepted>().at(0).request == first);
    const auto failed = one.take<request_failed>();
    CHECK((failed.request == second && failed.disposition == disposition::gone));
  }
  SUBCASE("a row is missing") {
    one.answer("[" + error_body(-2011) + "]");
    CHECK(one.all<request_failed>().at(0).disposition == disposition::unknown);
    CHECK(one.all<request_failed>().at(1).disposition == disposition::unknown);
  }
  CHECK(one.venue->pending() == 1);
}

TEST_CASE("binance: an order that is dated before it was sent has the time asked for, once in five seconds") {
  rig one;
  one.go_live();
  const auto asks_after = [&one](std::int64_t early_ms) {
    one.accept(one.place(), order_row({{"updateTime", "=" + std::to_string(one.exchange_ms() - early_ms)}}));
    const bool asks = !one.asked.empty();
    if (asks)
      one.tell_time();
    return asks;
  };
  CHECK_FALSE(asks_after(100));
  CHECK(asks_after(1000));
  CHECK_FALSE(asks_after(1000));
  one.pass(5s);
  CHECK(asks_after(1000));
}

} // namespace cafnode::test::binance_rig
