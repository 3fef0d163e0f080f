#include "tests/actors/venues/bybit_rig.hpp"
#include "tests/actors/venues/real_frames.hpp"

#include <sstream>

namespace cafnode::test::bybit_rig {

namespace {

const real_frames frame{"bybit"};

} // namespace

TEST_CASE("bybit frames: the lanes of an account" * doctest::skip(frame.are_missing())) {
  rig one;
  one.answer("{}");
  one.feed(1, frame("trade_auth.json"));
  one.feed(0, R"({"success":true,"op":"auth"})");
  one.confirm(1);
  while (!one.asked.empty())
    one.answer(page(""));
  one.venue->answer_heartbeat(one.now, one);
  one.feed(1, frame("trade_pong.json"));
  one.take<heartbeat_acknowledged>();
  one.feed(1, frame("order_ack.json", "test-005", std::to_string(one.place())));
  CHECK((one.all<rate_reported>().at(0).limit == 10 && one.all<rate_reported>().at(0).remaining == 9));
  CHECK(one.take<order_acknowledged>().order_id == "a4c1718e-fe53-4659-a118-1f6ecce04ad9");
  CHECK(one.venue->take_exchange_ms() == 1'711'001'595'209);
  one.feed(0, frame("order_update.json"));
  CHECK(one.events.empty());
  one.feed(0, frame("order_update.json", "option", "linear"));
  const auto order = one.take<order_updated>().order;
  CHECK((order.state == order_state::filled && order.side == side::sell && order.kind == order_kind::market &&
         order.lacks == 0));
  CHECK(order.price.is_zero()); // the 72.5 of this market order is only the limit of its slippage
  CHECK((order.filled == number("1") && order.average_price == number("75") && order.updated_ms == 1'672'364'262'457));
  one.feed(0, frame("fill.json"));
  const auto fill = one.take<filled>().fill;
  CHECK((fill.price == number("95900.1") && fill.amount == number("0.5") && fill.fee == number("26.3725275") &&
         !fill.maker));
  CHECK((fill.trade_seq == 140'612'148'849'382 && fill.at_ms == 1'746'270'400'353 &&
         fill.market.mark_price == number("95901.48")));
  one.feed(1, frame("error_batch_position_mode.json")); // no batch is ever sent
  CHECK(one.take<protocol_fault>().kind == fault_kind::unknown_reply);
  one.feed(0, frame("position.json", R"("positionIdx":2)", R"("positionIdx":0)"));
  CHECK(one.take<position_changed>().position.size.is_zero());
  one.feed(0, frame("position.json"));
  CHECK(has(one.end_text, "hedge mode"));
}

TEST_CASE("bybit frames: REST" * doctest::skip(frame.are_missing())) {
  auto config = trading();
  config.cancel_on_disconnect = true;
  config.own.bybit.settle_coins = {"USDT"};
  rig one{config};
  one.log_in();
  one.confirm(1);
  one.reply({0, 200, frame("rest_dcp_info.json")});
  while (!one.asked.empty())
    one.answer(page(""));
  one.venue->list_open_orders(one.now, one);
  one.reply({0, 200, frame("rest_open_orders.json", R"("positionIdx":1)", R"("positionIdx":0)")});
  CHECK(has(one.answer(page("")), "cursor=page_args%3Dfd4300ae-7847-404e-b947-b46980a4d140%26symbol%3D6%26"));
  const auto open = one.take<orders_listed>();
  const auto& order = open.orders.at(0);
  CHECK((open.exchange_ms == 1'684'765'770'483 && order.label == "test-000005" && order.price == number("1600") &&
         order.amount == number("0.1") && order.state == order_state::open));
  one.venue->list_order_fills({"ETHPERP", "8c065341", ""}, false, one.now, one);
  one.reply({0, 200, frame("rest_fills.json")});
  one.answer(page(""));
  const auto fill = one.take<fills_listed>().fills.at(0);
  CHECK((fill.price == number("1190.15") && fill.fee == number("0.071409") && fill.fee_currency == "USDC" &&
         fill.side == side::buy));
  one.venue->list_instruments({}, one.now, one);
  one.reply({0, 200, frame("rest_instruments.json")});
  one.answer(page("")); // the pre-market contracts
  const auto rules = one.take<instruments_listed>().instruments.at(0);
  CHECK((rules.tick == number("0.1") && rules.amount_min == number("0.001") && rules.value_min == number("5")));
  CHECK((rules.kind == "future" && rules.currency == "USDT" && !rules.is_inverse && rules.expires_ms == 0));
}

TEST_CASE("bybit frames: a recorded book" * doctest::skip(frame.are_missing())) {
  rig one{watching({"orderbook.50.BTCPERP"})};
  std::stringstream lines{frame("book_snapshot_delta.jsonl")};
  for (std::string line; std::getline(lines, line);)
    one.feed(0, line);
  const auto delta = one.all<book_changed>().at(1);
  CHECK((delta.previous_id == 10'916'156'551 && delta.change_id == 10'916'156'553 && delta.at_ms == 1'680'673'821'651));
  CHECK((one.bids.at(0).price == number("28555.2") && one.bids.at(0).amount == number("0.677")));
}

} // namespace cafnode::test::bybit_rig
