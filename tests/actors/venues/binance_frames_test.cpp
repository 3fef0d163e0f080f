#include "tests/actors/venues/binance_rig.hpp"
#include "tests/actors/venues/real_frames.hpp"

#include <sstream>

namespace cafnode::test::binance_rig {

// Binance's documented and recorded frames, from $CAFNODE_FRAMES/binance.
namespace {

const real_frames frame{"binance"};

/// The frame as the answer to our request, in one-way mode.
std::string answer_to(request_id id, const std::string& name, const std::string& position_side = "BOTH") {
  auto text = position_side.empty() ? frame(name) : frame(name, position_side, "BOTH");
  return text.replace(0, text.find(','), R"({"id":)" + std::to_string(id));
}

} // namespace

TEST_CASE("binance frames: the order socket" * doctest::skip(frame.are_missing())) {
  rig one;
  one.go_live();
  one.feed(0, answer_to(one.place(), "order_ack.json"));
  CHECK((one.all<rate_reported>().at(0).remaining == 299 && one.all<rate_reported>().at(1).remaining == 1199));
  const auto placed = one.take<order_accepted>().order;
  CHECK((placed.order_id == "325078477" && placed.label == "iCXL1BywlBaf2sesNUrVl3" &&
         placed.state == order_state::open));
  CHECK((placed.price == number("43187") && placed.amount == number("0.1") && placed.updated_ms == 1'702'555'534'435 &&
         placed.lacks == 0));
  one.feed(0, answer_to(one.venue->cancel_order({"BTCUSDT", "1", ""}, one.now, one), "cancel_ack.json", "SHORT"));
  const auto cancelled = one.take<order_accepted>().order;
  CHECK((cancelled.order_id == "283194212" && cancelled.cause() == cancel_cause::user &&
         cancelled.amount == number("11")));
  one.feed(0, answer_to(one.edit(), "order_status.json", "SHORT"));
  CHECK(one.take<order_accepted>().order.created_ms == 1'579'276'756'075);
  one.feed(0, answer_to(one.place(), "error.json", ""));
  const auto failed = one.take<request_failed>();
  CHECK((failed.code == -1102 && failed.disposition == disposition::our_bug && has(failed.text, "'quantity'")));
  one.venue->answer_heartbeat(one.now, one);
  one.place();
  one.pass(5s);
  one.feed(0, answer_to(1'000'000'000, "logon.json", ""));
  CHECK(one.venue->take_exchange_ms() == 1'649'729'878'630);
}

TEST_CASE("binance frames: the account's stream" * doctest::skip(frame.are_missing())) {
  rig one;
  one.go_live();
  one.feed(1, frame("fill_lite.json"));
  CHECK(one.events.empty());
  one.feed(1, frame("order_update.json", "LONG", "BOTH"));
  CHECK(one.events.size() == 1);
  const auto order = one.take<order_updated>().order;
  CHECK((order.order_id == "8886774" && order.label == "TEST" && order.side == side::sell &&
         order.kind == order_kind::market));
  CHECK((order.amount == number("0.001") && order.updated_ms == 1'568'879'465'650 && order.lacks == 0));
  SUBCASE("positions in hedge mode") {
    one.feed(1, frame("position.json"));
    CHECK(has(one.end_text, "hedge mode"));
  }
  SUBCASE("positions in one-way mode") {
    auto text = frame("position.json", "LONG", "BOTH");
    one.feed(1, text.replace(text.find("SHORT"), 5, "BOTH"));
    const auto position = one.all<position_changed>().at(2).position;
    CHECK((position.size == number("-10") && position.average_price == number("6563.86")));
  }
  SUBCASE("the end of the key") {
    one.feed(1, frame("listen_key_expired.json"));
    CHECK(has(one.end_text, "listen key"));
  }
}

TEST_CASE("binance frames: REST" * doctest::skip(frame.are_missing())) {
  auto config = trading();
  config.cancel_on_disconnect = true;
  config.timer_tag = "tag";
  rig one{config};
  one.go_live();
  one.venue->list_open_orders(one.now, one);
  one.answer(frame("rest_open_orders.json", "SHORT", "BOTH"));
  const auto order = one.take<orders_listed>().orders.at(0);
  CHECK((order.order_id == "1917641" && order.label == "abc" && order.amount == number("0.4") && order.lacks == 0));
  one.venue->list_order_fills({"BTCUSDT", "25851813", "x"}, false, one.now, one);
  one.answer(frame("rest_fills.json"));
  const auto fill = one.take<fills_listed>().fills.at(0);
  CHECK(
      (fill.trade_id == "698759" && fill.price == number("7819.01") && fill.amount == number("0.002") && !fill.maker));
  CHECK((fill.fee == number("-0.0781901") && fill.side == side::sell && fill.at_ms == 1'569'514'978'020));
  one.venue->list_positions(one.now, one);
  one.answer(frame("rest_positions.json"));
  const auto position = one.take<positions_listed>().positions.at(0);
  CHECK(
      (position.instrument == "ADAUSDT" && position.size == number("30") && position.average_price == number("0.385")));
  one.venue->list_instruments({}, one.now, one);
  one.answer(frame("rest_instruments.json"));
  const auto rules = one.take<instruments_listed>().instruments.at(0);
  CHECK((rules.name == "SUSHIUSDT" && rules.tick == number("0.001") && rules.amount_step == number("1")));
  CHECK((rules.value_min == number("5") && rules.currency == "USDT" && rules.expires_ms == 0 &&
         rules.state == instrument_state::open));
  one.pass(1ms);
  one.answer(frame("rest_countdown.json"));
  CHECK(one.all<cancel_timer_set>().back().is_confirmed);
}

TEST_CASE("binance frames: a recorded book that begins before its snapshot" * doctest::skip(frame.are_missing())) {
  rig one{watching({"sushiusdt@depth@100ms"})};
  one.confirm(0);
  std::stringstream file{frame("book_deltas.jsonl")};
  std::size_t lines = 0;
  for (std::string line; std::getline(file, line); ++lines)
    one.feed(0, line);
  one.answer(frame("rest_book_snapshot.json"));
  const auto told = one.all<book_changed>();
  REQUIRE(told.size() == lines - 2 + 1);
  CHECK((told[0].snapshot && told[0].change_id == 600'859'605'926 && told[0].bids.size() == 100 &&
         told[0].asks.size() == 100));
  CHECK((told[1].change_id == 600'859'607'423 && told[1].bids.size() == 4 && told[1].asks.size() == 6 &&
         told[1].at_ms == 1'626'992'741'364));
  CHECK((one.all<book_gap>().empty() && one.all<protocol_fault>().empty()));
}

} // namespace cafnode::test::binance_rig
