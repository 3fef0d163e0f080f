#include "actors/venues/listing_state.hpp"
#include "tests/actors/venues/binance_rig.hpp"

namespace cafnode::test::binance_rig {

namespace {

constexpr const char* countdown_answer = R"({"symbol":"BTCUSDT","countdownTime":"30000"})";

machine_config with_countdown() {
  auto config = trading();
  config.cancel_on_disconnect = true;
  config.timer_tag = "tag";
  return config;
}

/// Lets time pass, and confirms each request. Gives how many there were.
int renewals_in(rig& one, std::chrono::seconds span) {
  int count = 0;
  for (; span > 0s; --span)
    for (one.pass(1s); !one.asked.empty(); ++count)
      CHECK(
          one.answer(countdown_answer).starts_with("/fapi/v1/countdownCancelAll?symbol=BTCUSDT&countdownTime=30000&"));
  return count;
}

} // namespace

TEST_CASE("binance: the first order of a symbol waits for its countdown, and keeps its deadline") {
  rig one{with_countdown()};
  one.go_live();
  one.place(start_ms + 2000);
  one.place(start_ms + 2000);
  const auto announced = one.take<cancel_timer_set>();
  REQUIRE(one.asked.size() == 1);
  CHECK((one.sent[0].empty() && !announced.is_confirmed && one.asked[0].weight == 10 && one.asked[0].method == "POST"));
  one.pass(100ms);
  one.answer(countdown_answer);
  const auto set = one.take<cancel_timer_set>();
  CHECK((set.is_confirmed && set.instrument == "BTCUSDT" && set.earliest_ms <= start_ms + 30'000 &&
         set.latest_ms > start_ms + 30'100));
  CHECK((announced.earliest_ms <= set.earliest_ms && announced.latest_ms >= set.latest_ms));
  CHECK((one.sent[0].size() == 2 && has(one.sent[0].at(0), R"("recvWindow":1901,)")));
  one.place();
  one.place(0, "ETHUSDT");
  CHECK((one.sent[0].size() == 3 && has(one.asked.at(0).target, "ETHUSDT")));
}

TEST_CASE("binance: of the connections with one key, one renews a countdown, and another takes over from it") {
  auto config = with_countdown();
  config.listing = std::make_shared<venues::listing_state>();
  rig first{config};
  rig second{config};
  for (auto* each : {&first, &second}) {
    each->go_live();
    each->feed(1, update());
    each->venue->tick(each->now, *each);
    if (each == &first)
      each->answer(countdown_answer);
  }
  int by_first = 0, by_second = 0;
  for (int seconds = 0; seconds < 31; ++seconds) {
    by_first += renewals_in(first, 1s);
    by_second += renewals_in(second, 1s);
  }
  CHECK((by_first == 3 && by_second == 0));
  CHECK(second.all<cancel_timer_set>().back().earliest_ms == first.all<cancel_timer_set>().back().earliest_ms);
  second.place();
  CHECK(second.sent[0].size() == 1);

  SUBCASE("when the first is gone") {
    CHECK(renewals_in(second, 9s) == 0);
  }
  SUBCASE("when the request of the first has no answer") {
    first.pass(9s);
    CHECK((first.asked.size() == 1 && renewals_in(second, 9s) == 0));
  }
  CHECK(renewals_in(second, 1s) == 1);
}

TEST_CASE("binance: a new connection pays for no countdown that a living one has set, or is setting") {
  auto config = with_countdown();
  config.listing = std::make_shared<venues::listing_state>();
  rig first{config};
  rig second{config};
  first.go_live();
  second.go_live();
  first.place();
  CHECK(first.asked.at(0).timers_weight == 60);
  bool pays = false;
  SUBCASE("it is set") {
    first.answer(countdown_answer);
    second.place();
  }
  SUBCASE("it is being set") {
    second.place();
    second.pass(100ms);
    CHECK(second.sent[0].empty());
    first.answer(countdown_answer);
    second.pass(2ms);
  }
  SUBCASE("that request gets no answer") {
    second.place();
    second.pass(502ms);
    pays = true;
  }
  SUBCASE("that connection is gone") {
    first.answer(countdown_answer);
    first.venue->abandon(first.now, first);
    second.place();
    pays = true;
  }
  CHECK(second.asked.size() == (pays ? 1 : 0));
  CHECK(second.sent[0].size() == (pays ? 0 : 1));
}

TEST_CASE("shared timers: no more instruments are kept than the bound, and idle ones make room") {
  venues::shared_timers timers;
  const base::time_point begin{1h};
  for (std::size_t count = 0; count < venues::shared_timers::instruments_max; ++count)
    timers.asking(std::to_string(count), begin, {});
  timers.asking("more", begin + 1s, begin);
  CHECK((!timers.of("more").asked && timers.of("0").asked == begin));
  timers.asking("more", begin + 11s, begin + 1s);
  CHECK((timers.of("more").asked == begin + 11s && !timers.of("0").asked));
}

TEST_CASE("binance: a countdown waits until its deadline is durable, and that refuses no order of another symbol") {
  rig one{with_countdown()};
  one.go_live();
  one.takes_requests = false;
  one.place();
  one.is_writer = false; // as from the announcement on
  one.takes_requests = true;
  one.place(0, "ETHUSDT");
  one.pass(100ms);
  CHECK((one.asked.empty() && one.all<request_failed>().empty()));
  one.is_writer = true;
  one.pass(20ms);
  CHECK(one.asked.size() == 2);
}

TEST_CASE("binance: an order that cannot rest waits for no countdown") {
  rig one{with_countdown()};
  one.go_live();
  venues::order_request order{.instrument = "BTCUSDT", .amount = number("2"), .price = number("100"), .label = "a"};
  SUBCASE("market") {
    order.kind = venues::order_kind::market;
  }
  SUBCASE("immediate or cancel") {
    order.tif = venues::time_in_force::immediate_or_cancel;
  }
  SUBCASE("fill or kill") {
    order.tif = venues::time_in_force::fill_or_kill;
  }
  CHECK(one.venue->place(order, one.now, one) != 0);
  CHECK(one.sent[0].size() == 1);
}

TEST_CASE("binance: an order whose countdown is not set in time is not sent, and that is known") {
  rig one{with_countdown()};
  one.go_live();
  one.place(start_ms + 2000);
  SUBCASE("it fails") {
    one.answer("", 502);
  }
  SUBCASE("it comes after the order's deadline") {
    one.pass(3s);
    one.answer(countdown_answer);
  }
  SUBCASE("it never comes") {
    one.pass(5s);
  }
  SUBCASE("the lease is over") {
    one.is_writer = false;
    one.answer(countdown_answer);
  }
  SUBCASE("the connection ends") {
    one.venue->abandon(one.now, one);
  }
  one.pass(1ms);
  CHECK((one.take<request_failed>().disposition == disposition::retry && one.sent[0].empty() &&
         one.venue->pending() == 0));
}

TEST_CASE("binance: a countdown is renewed while its symbol has orders, adopted ones too, and is never switched off") {
  rig one{with_countdown()};
  one.go_live();
  CHECK(renewals_in(one, 30s) == 0);
  one.venue->list_open_orders(one.now, one);
  one.answer("[" + order_row() + "]");
  CHECK(renewals_in(one, 295s) == 30);
  one.feed(1, update({{"X", "CANCELED"}}));
  CHECK(renewals_in(one, 300s) == 0);
}

TEST_CASE("binance: an order whose end was not told is forgotten by a later list") {
  rig one{with_countdown()};
  one.go_live();
  one.feed(1, update());
  CHECK(renewals_in(one, 95s) == 10);
  one.venue->list_open_orders(one.now, one);
  one.answer("[]");
  CHECK(renewals_in(one, 60s) == 0);
}

TEST_CASE("binance: a node that may not write renews no countdown") {
  rig one{with_countdown()};
  one.go_live();
  one.feed(1, update());
  one.takes_requests = false;
  one.pass(1s);
  one.is_writer = false;
  one.takes_requests = true;
  CHECK(renewals_in(one, 40s) == 0);
  one.is_writer = true;
  CHECK(renewals_in(one, 1s) == 1);
}

TEST_CASE("binance: a renewal that fails is told once, and no order leaves under a countdown that is about to fire") {
  rig one{with_countdown()};
  one.go_live();
  one.feed(1, update());
  CHECK(renewals_in(one, 1s) == 1);
  int requests = 0;
  for (int second = 0; second < 20; ++second)
    for (one.pass(1s); !one.asked.empty(); ++requests)
      one.answer("", 502);
  CHECK(requests == 2);
  CHECK(has(one.take<upkeep_failed>().text, "the countdown of BTCUSDT was not renewed"));
  one.place();
  one.pass(1ms);
  CHECK((one.take<request_failed>().disposition == disposition::retry && one.sent[0].empty() && one.asked.empty()));
  one.pass(2s);
  one.place();
  CHECK(one.sent[0].empty());
  one.answer(countdown_answer);
  CHECK(one.sent[0].size() == 1);
}

TEST_CASE("binance: the deadline of a countdown whose request has failed is taken back") {
  rig one{with_countdown()};
  one.go_live();
  one.place();
  const auto announced = one.take<cancel_timer_set>();
  one.pass(100ms);
  one.answer("", 503);
  const auto failed = one.take<cancel_timer_set>();
  CHECK((failed.earliest_ms == announced.earliest_ms && failed.latest_ms == 0 && !failed.is_confirmed));
}

TEST_CASE("binance: a renewal that Binance may have taken stays a deadline, for as long as it can have arrived") {
  rig one{with_countdown()};
  one.go_live();
  one.place();
  const auto announced = one.take<cancel_timer_set>();
  one.pass(100ms);
  std::int64_t arrives_ms = 0;
  SUBCASE("its outcome is unknown") {
    one.answer(error_body(-1007), 503);
    arrives_ms = 200;
  }
  SUBCASE("its answer is lost") {
    one.reply({.fault = "reset"});
    arrives_ms = 5'000;
  }
  const auto told = one.all<cancel_timer_set>();
  REQUIRE(told.size() == 2);
  CHECK((told[0].earliest_ms == announced.earliest_ms && !told[0].is_confirmed));
  CHECK(told[0].latest_ms == announced.earliest_ms + arrives_ms + 1'000);
  CHECK(told[1].latest_ms == 0); // the wider one that was announced
}

TEST_CASE("binance: the time that a countdown waits before it is sent does not widen its deadline") {
  rig one{with_countdown()};
  one.go_live();
  one.takes_requests = false;
  one.place();
  CHECK_FALSE(one.take<cancel_timer_set>().is_confirmed);
  one.pass(1s);
  one.takes_requests = true;
  one.pass(100ms);
  one.answer(countdown_answer);
  const auto set = one.take<cancel_timer_set>();
  CHECK((set.earliest_ms > start_ms + 30'900 && set.set_ms < start_ms + 1'300));
}

TEST_CASE("binance: without a tag there is no countdown") {
  auto config = with_countdown();
  config.timer_tag.clear();
  rig one{config};
  one.go_live();
  one.accept(one.place(), order_row());
  CHECK((renewals_in(one, 30s) == 0 && one.sent[0].size() == 1));
}

} // namespace cafnode::test::binance_rig
