#include "actors/orders/marker.hpp"
#include "actors/orders/number_rules.hpp"
#include "tests/actors/orders/care_fixture.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::test;
using namespace std::chrono_literals;

namespace {

venues::instrument_rules marked_future() {
  venues::instrument_rules rules;
  rules.name = "BTCUSDT";
  rules.tick = numeric::scaled(1, 1);
  rules.amount_min = rules.amount_step = numeric::scaled(1, 3);
  rules.value_min = whole(100);
  return rules;
}

/// Orders in doubt at an exchange that denies them, and whose closed orders are `lag` behind.
struct lagging_exchange : care_desk {
  explicit lagging_exchange(std::size_t orders = 1, std::chrono::milliseconds list_gap = {}) {
    care_limits limits;
    limits.proof.cancels_absent = true;
    limits.list_gap = list_gap;
    care = caretaker{limits, exchange, 1};
    for (std::size_t i = 0; i < orders; ++i)
      place();
    begin();
  }

  [[nodiscard]] std::int64_t now_ms() const { return base::to_unix_ms(now.wall); }

  void run(base::duration span) {
    for (const auto until = now.steady + span; now.steady < until && book.doubt_count() > 0; pass(10ms)) {
      settle();
      while (const auto cancel = care.next(lane::cancels, book, now))
        answer(*cancel);
      while (const auto marker = care.next(lane::markers, book, now)) {
        if (how == marking::sent)
          markers.push_back(now_ms());
        care.marked(*marker, how, book, now);
      }
      while (const auto asked = care.next(lane::questions, book, now))
        reply(*asked);
    }
  }

  void reply(const errand& asked) {
    answer_worth worth{now_ms()};
    last_asked = asked.what.ask.kind;
    if (last_asked == question_kind::by_id)
      look_up_from_ms = asked.what.from_ms;
    if (last_asked == question_kind::closed_orders) {
      ++lists;
      worth.shown_ms = other_order_ms;
      for (const auto at_ms : markers)
        worth.shown_ms = at_ms + lag.count() <= now_ms() ? at_ms : worth.shown_ms;
    }
    care.answered(asked, worth, book, now);
    settle();
  }

  std::chrono::milliseconds lag{0};
  marking how = marking::sent;
  std::int64_t other_order_ms = 0;
  std::vector<std::int64_t> markers;
  std::size_t lists = 0;
  std::int64_t look_up_from_ms = 0; // of the last one by ID
  question_kind last_asked{};
};

} // namespace

SCENARIO("a marker buys the least value at the lowest price that the exchange takes") {
  auto rules = marked_future();
  auto price = rules.tick;
  WHEN("the exchange states a lowest price") {
    price = rules.price_min = numeric::scaled(5568, 1);
  }
  WHEN("the largest order would be worth too little at one tick") {
    rules.amount_max = whole(120);
    price = numeric::scaled(9, 1);
  }
  const auto marker = marker_for(rules, {}, {}).value();
  CHECK(marker.side == venues::side::buy);
  CHECK(marker.tif == venues::time_in_force::immediate_or_cancel);
  CHECK(marker.price == price);
  CHECK_FALSE(wrong_amount(rules, marker.amount));
  CHECK_FALSE(wrong_value(rules, marker.amount, marker.price));
  CHECK(wrong_value(rules, marker.amount - rules.amount_step, marker.price));
}

SCENARIO("where the lowest price will not do, a marker bids a quarter of the market, or is not sent") {
  auto rules = marked_future();
  venues::proof_rules proof;
  WHEN("the contract is inverse") {
    rules.is_inverse = true;
  }
  WHEN("the exchange refuses low bids") {
    proof.has_bid_floor = true;
  }
  const auto marker = marker_for(rules, proof, {whole(60'000)}).value();
  CHECK(marker.side == venues::side::buy);
  CHECK(marker.price == whole(15'000));
  CHECK_FALSE(wrong_value(rules, marker.amount, marker.price));
  CHECK_FALSE(marker_for(rules, proof, {}));
  rules.price_min = whole(20'000);
  CHECK_FALSE(marker_for(rules, proof, {whole(60'000)}));
}

SCENARIO("an option that may trade at one tick gets no marker") {
  auto rules = marked_future();
  rules.kind = "option";
  rules.tick = numeric::scaled(1, 4);
  CHECK(marker_for(rules, {}, {numeric::scaled(4, 4)}).value().price == rules.tick);
  CHECK_FALSE(marker_for(rules, {}, {numeric::scaled(3, 4)}));
  CHECK_FALSE(marker_for(rules, {}, {}));
}

SCENARIO("the marker of a combination is far below its price band, wherever that lies") {
  auto rules = marked_future();
  rules.is_spread = rules.is_inverse = true;
  CHECK(marker_for(rules, {}, {{}, whole(1000), whole(1100)}).value().price == whole(900));
  CHECK(marker_for(rules, {}, {{}, whole(-300), numeric::scaled(-9995, 2)}).value().price == numeric::scaled(-5001, 1));
  CHECK_FALSE(marker_for(rules, {}, {whole(500)}));
}

SCENARIO("a ticker gives the lowest of its positive prices, and its band") {
  const venues::ticker_query query{"ticker", "", {"/0/mark", "/0/ask", "/0/last"}, "/0/low", "/0/high"};
  const auto found = venues::market_price_in(query, R"([{"mark":6.5e4 ,"ask":"","last":"64000.5","low":-3,"high":7}])");
  CHECK(found.lowest == numeric::scaled(640'005, 1));
  CHECK(found.band_low == whole(-3));
  CHECK(found.band_high == whole(7));
  for (const auto* useless : {"", "[]", "7", R"([{"mark":null,"ask":0,"last":{}}])", R"([{"mark":)"})
    CHECK(venues::market_price_in(query, useless).lowest.is_zero());
}

SCENARIO("a marker's label fits every exchange, and is no label of an order") {
  const label_shape labels{"alpha", "test", {}};
  const auto label = marker_label(labels, label_shape::birth_ms_max);
  CHECK(label.size() < label_shape::bytes_min);
  CHECK(label.find_first_not_of("0123456789abcdefghijklmnopqrstuvwxyz") == std::string::npos);
  CHECK_FALSE(labels.read(label));
}

SCENARIO("one marker proves several orders absent, each after a last look-up") {
  lagging_exchange exchange{3};
  exchange.run(8s);
  CHECK(exchange.book.doubt_count() == 0);
  CHECK(exchange.markers.size() == 1);
  CHECK(exchange.lists == 2);
  CHECK(exchange.last_asked == question_kind::by_label);
}

SCENARIO("an order stays in doubt while no list shows a marker, and the node asks less and less often") {
  lagging_exchange exchange;
  exchange.lag = 1h;
  exchange.other_order_ms = fence_ms;
  exchange.run(10min);
  CHECK(exchange.book.doubt_count() == 1);
  CHECK(exchange.markers.size() < 20);
  CHECK(exchange.lists < 75); // half of one every 4 s
  WHEN("the lists catch up") {
    exchange.lag = 0s;
  }
  WHEN("they show another order from after its deadline") {
    exchange.other_order_ms = exchange.now_ms();
  }
  exchange.run(61s);
  CHECK(exchange.book.doubt_count() == 0);
}

SCENARIO("where queries are dear, a long lag costs few polls, and its end is seen soon") {
  lagging_exchange exchange{1, 2s};
  exchange.lag = 1h;
  exchange.run(60s);
  CHECK(exchange.lists <= 16);
  REQUIRE(exchange.book.doubt_count() == 1);
  exchange.lag = 0s;
  exchange.run(8100ms);
  CHECK(exchange.book.doubt_count() == 0);
}

SCENARIO("where queries are dear, a marker that shows within a second ends the doubt within two") {
  for (auto lag = 0ms; lag <= 1s; lag += 100ms) {
    lagging_exchange exchange{1, 2s};
    exchange.lag = lag;
    exchange.run(20s);
    REQUIRE(exchange.markers.size() == 1);
    CHECK(exchange.now_ms() - exchange.markers.front() <= 2'000);
  }
}

SCENARIO("where queries are dear, a marker that was withheld leaves as soon as it may") {
  for (auto withheld = 8'000ms; withheld <= 14s; withheld += 300ms) {
    lagging_exchange exchange{1, 2s};
    exchange.how = marking::withheld;
    exchange.run(withheld);
    exchange.how = marking::sent;
    exchange.run(1s);
    CHECK(exchange.book.doubt_count() == 0);
  }
}

SCENARIO("where queries are dear, a marker follows the cancel of the label, and one list ends the proof") {
  lagging_exchange exchange{1, 2s};
  exchange.run(20s);
  CHECK(exchange.book.doubt_count() == 0);
  CHECK(exchange.markers.size() == 1);
  CHECK(exchange.lists == 1);
}

SCENARIO("no marker is sent where a later order of the account shows") {
  lagging_exchange exchange;
  exchange.other_order_ms = fence_ms + 2'500;
  exchange.run(8s);
  CHECK(exchange.book.doubt_count() == 0);
  CHECK(exchange.markers.empty());
}

SCENARIO("an order stays in doubt while markers are withheld, and is proven soon after") {
  lagging_exchange exchange;
  exchange.how = marking::withheld;
  exchange.run(1h);
  CHECK(exchange.book.doubt_count() == 1);
  exchange.how = marking::sent;
  WHEN("the marker shows at once") {
    exchange.run(1s);
  }
  WHEN("the first poll comes too early for it") {
    exchange.lag = 300ms;
    exchange.run(2s);
  }
  CHECK(exchange.book.doubt_count() == 0);
}

SCENARIO("an instrument that has ended needs no marker") {
  lagging_exchange exchange;
  exchange.lag = 1h;
  exchange.how = marking::needless;
  exchange.run(8s);
  CHECK(exchange.book.doubt_count() == 0);
}

SCENARIO("an edit in doubt is given up only after the lists have passed its deadline") {
  lagging_exchange exchange{0};
  const auto label = exchange.place();
  exchange.say(label, venues::order_state::open);
  exchange.book.apply(command::edit{label, {whole(20), whole(101), fence_ms}});
  exchange.book.apply(command::doubted{label});
  const auto clear_from_ms = exchange.book.find_attempt(label)->clear_from_ms;
  REQUIRE(clear_from_ms > fence_ms);
  exchange.lag = 20s;
  WHEN("the order is wanted") {}
  WHEN("the order is to be cancelled, and may trade the larger amount until then") {
    exchange.book.apply(command::unwanted{exchange.book.number_of(label), {}});
  }
  exchange.run(20s);
  CHECK(exchange.look_up_from_ms == fence_ms);
  REQUIRE_FALSE(exchange.markers.empty());
  CHECK(exchange.markers.front() >= clear_from_ms);
  exchange.run(12s);
  CHECK(exchange.look_up_from_ms == clear_from_ms);
}
