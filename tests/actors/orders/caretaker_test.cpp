#include "tests/actors/orders/care_fixture.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::test;
using namespace std::chrono_literals;
using venues::order_state;

SCENARIO("a connection is through when the open orders are known and each order in doubt was asked about") {
  care_desk desk;
  const auto open = desk.place();
  const auto gone = desk.place();
  desk.say(open, order_state::open);
  desk.say(gone, order_state::open, 0, 1, "2");
  desk.begin({ledger_desk::report(open, order_state::open)});
  CHECK_FALSE(desk.care.is_through());
  const auto asked = desk.next();
  REQUIRE(asked);
  CHECK(asked->what.ask.kind == question_kind::by_id);
  CHECK(asked->what.ask.order_id == "2");
  desk.say(gone, order_state::cancelled, 0, 2, "2");
  desk.answer(*asked);
  CHECK(desk.care.is_through());
  CHECK(desk.book.doubt_count() == 0);
}

SCENARIO("absence takes five answers, each given when the order could not be on its way any more") {
  care_desk desk;
  const auto label = desk.place();
  desk.begin();
  const auto asked = desk.know_nothing();
  CHECK(asked == std::vector{question_kind::by_label, question_kind::by_label, question_kind::open_orders,
                             question_kind::fills_since, question_kind::closed_orders, question_kind::by_label});
  CHECK(base::to_unix_ms(desk.now.wall) >= fence_ms + 2000);
  CHECK(desk.at(label).latest().ending == ending::absent);
  AND_THEN("the order is placed again, since its user wants it") {
    const auto again = desk.next(lane::orders);
    REQUIRE(again);
    CHECK(again->intent == 1);
  }
}

SCENARIO("orders in doubt that are due together share one list of trades") {
  care_desk desk;
  for (int i = 0; i < 3; ++i)
    desk.place();
  desk.begin();
  std::size_t lists = 0;
  for (int round = 0; round < 200 && desk.book.doubt_count() > 0; ++round, desk.pass(100ms)) {
    std::vector<errand> together;
    while (auto one = desk.care.next(lane::questions, desk.book, desk.now))
      together.push_back(std::move(*one));
    for (const auto& each : together) {
      lists += each.what.ask.kind == question_kind::fills_since ? 1 : 0;
      desk.answer(each);
    }
  }
  CHECK(desk.book.doubt_count() == 0);
  CHECK(lists == 1);
}

SCENARIO("what its user has cancelled goes at once, whatever else is to be found out") {
  care_desk desk;
  const auto label = desk.place();
  desk.say(label, order_state::open);
  desk.book.apply(command::unwanted{1, {}});
  GIVEN("that the exchange tells no trades of what was filled of it") {
    desk.begin({ledger_desk::report(label, order_state::open, 4, 2)});
  }
  GIVEN("that a second one has its label, and the first is in doubt") {
    desk.begin({ledger_desk::report(label, order_state::open, 0, 2, "2")});
    REQUIRE(desk.book.doubt_count() == 1);
  }
  desk.settle();
  const auto gone = desk.care.next(lane::cancels, desk.book, desk.now);
  REQUIRE(gone);
  CHECK(gone->what.act == step::act::cancel);
}

SCENARIO("an order that is absent again and again is placed again more and more seldom") {
  care_desk desk;
  desk.place();
  desk.begin();
  for (const auto waited_ms : {2000, 4000, 8000, 16'000}) {
    const auto fence = desk.book.live().at(1).latest().valid_until_ms;
    desk.know_nothing();
    CHECK(base::to_unix_ms(desk.now.wall) >= fence + waited_ms);
    CHECK(base::to_unix_ms(desk.now.wall) < fence + 2 * waited_ms);
    const auto now_ms = base::to_unix_ms(desk.now.wall);
    const auto again = desk.next(lane::orders);
    REQUIRE(again);
    REQUIRE(desk.book.apply(command::place_again{1, now_ms, now_ms + fence_ms}).changed);
    desk.care.answered(*again, {}, desk.book, desk.now);
    desk.book.apply(command::lost{});
  }
}

SCENARIO("an order that the exchange once had is not given up before a minute has passed and its history is silent") {
  care_desk desk;
  const auto label = desk.place();
  desk.say(label, order_state::open);
  desk.begin();
  const auto asked = desk.know_nothing();
  CHECK(std::count(asked.begin(), asked.end(), question_kind::closed_orders) == 1);
  CHECK(std::count(asked.begin(), asked.end(), question_kind::fills_of_order) == 2); // at once, and in the end
  CHECK(base::to_unix_ms(desk.now.wall) >= 60'000);
  CHECK(asked.size() < 30);
  CHECK(desk.at(label).latest().ending == ending::forgotten);
}

SCENARIO("a filled order that the exchange lists no more is over as soon as its trades are known") {
  care_desk desk;
  const auto label = desk.place();
  desk.say(label, order_state::open);
  desk.begin();
  const auto looked_up = desk.next();
  REQUIRE(looked_up);
  CHECK(looked_up->what.ask.kind == question_kind::by_id);
  desk.answer(*looked_up);
  const auto trades = desk.next();
  REQUIRE(trades);
  CHECK(trades->what.ask.kind == question_kind::fills_of_order);
  GIVEN("all of it was filled") {
    desk.trade("1", label, 10);
    desk.answer(*trades);
    CHECK(desk.book.doubt_count() == 0);
    CHECK(desk.at(label).latest().report.state == order_state::filled);
  }
  GIVEN("a part of it was filled: the rest may live") {
    desk.trade("1", label, 4);
    desk.answer(*trades);
    CHECK(desk.book.doubt_count() == 1);
  }
  GIVEN("its trades cannot be read: it is looked up again all the same") {
    desk.answer(*trades, false);
    const auto again = desk.next();
    REQUIRE(again);
    CHECK(again->what.ask.kind == question_kind::by_id);
  }
}

SCENARIO("an answer that could not be read to its end proves nothing") {
  care_desk desk;
  desk.place();
  desk.begin();
  desk.pass(1min);
  for (int i = 0; i < 20; ++i) {
    const auto asked = desk.next();
    REQUIRE(asked);
    desk.answer(*asked, false);
  }
  CHECK(desk.book.doubt_count() == 1);
}

SCENARIO("fills that are missing are asked for, after a while in which they may come by themselves") {
  care_desk desk;
  desk.begin();
  const auto label = desk.place();
  desk.say(label, order_state::filled, 10);
  desk.settle();
  CHECK_FALSE(desk.care.next(lane::questions, desk.book, desk.now));
  const auto asked = desk.next();
  REQUIRE(asked);
  CHECK(asked->what.ask.kind == question_kind::fills_of_order);
  desk.trade("t1", label, 10);
  desk.answer(*asked);
  CHECK(desk.book.live().empty());
  CHECK_FALSE(desk.next());
}

SCENARIO("where the list of an order's trades is cut short, those of its instrument are read page by page") {
  care_desk desk;
  desk.begin();
  const auto label = desk.place(ledger_desk::terms(300));
  desk.say(label, order_state::filled, 300);
  for (const auto& [kind, since_ms] : {std::pair{question_kind::fills_of_order, 0},
                                       {question_kind::fills_since, 0},
                                       {question_kind::fills_since, 77}}) {
    const auto asked = desk.next();
    REQUIRE(asked);
    CHECK(asked->what.ask.kind == kind);
    CHECK(asked->what.ask.since_ms == since_ms);
    for (int each = 0; each < 100; ++each)
      desk.trade(std::to_string(desk.at(label).fills.size()), label, 1);
    desk.care.answered(*asked, {1, kind == question_kind::fills_of_order, 77}, desk.book, desk.now);
  }
  CHECK(desk.book.live().empty());
}

SCENARIO("many orders of an instrument in doubt are asked for with one question") {
  care_desk desk;
  std::vector<std::string> labels;
  for (int i = 0; i < 20; ++i) {
    labels.push_back(desk.place());
    desk.say(labels.back(), order_state::open, 0, 1, std::to_string(i));
  }
  desk.begin();
  const auto asked = desk.next();
  REQUIRE(asked);
  CHECK(asked->what.ask.kind == question_kind::closed_orders);
  for (int i = 0; i < 20; ++i)
    desk.say(labels[static_cast<std::size_t>(i)], order_state::cancelled, 0, 2, std::to_string(i));
  desk.answer(*asked);
  CHECK(desk.care.is_through());
  CHECK_FALSE(desk.next());
}

SCENARIO("an order that its user does not want any more is cancelled as soon as it is found") {
  care_desk desk;
  const auto label = desk.place();
  desk.book.apply(command::unwanted{1, {}});
  desk.begin({ledger_desk::report(label, order_state::open)});
  const auto cancel = desk.next(lane::cancels);
  REQUIRE(cancel);
  CHECK(cancel->what.order_id == "1");
  desk.answer(*cancel);
  AND_WHEN("that did not help, it is cancelled again, later") {
    const auto before = desk.now.steady;
    REQUIRE(desk.next(lane::cancels));
    CHECK(desk.now.steady > before);
  }
}

SCENARIO("the open orders are asked for until they are known, and nothing else is before") {
  care_desk desk;
  desk.place();
  desk.book.apply(command::lost{});
  desk.care.begin(desk.book, desk.now);
  for (int i = 0; i < 10; ++i) {
    const auto list = desk.next();
    REQUIRE(list);
    REQUIRE(list->what.ask.kind == question_kind::open_orders);
    desk.care.failed(*list, desk.book, desk.now);
    CHECK_FALSE(desk.care.next(lane::questions, desk.book, desk.now));
    CHECK_FALSE(desk.care.is_through());
  }
}

SCENARIO("what takes risk away is placed again first, also after it has had to wait") {
  care_desk desk;
  auto reduces = ledger_desk::terms();
  reduces.reduce_only = true;
  desk.lose(desk.place());
  desk.lose(desk.place(reduces), 0, "2");
  desk.begin();
  const auto first = desk.next(lane::orders).value(), second = desk.next(lane::orders).value();
  CHECK(first.intent == 2);
  desk.care.put_back(second, desk.now.steady + 1s);
  desk.care.put_back(first, desk.now.steady + 1s);
  CHECK(desk.next(lane::orders).value().intent == 2);
}

SCENARIO("where queries are dear, look-ups that lag are few") {
  care_desk desk;
  care_limits limits;
  limits.list_gap = 2s;
  desk.care = caretaker{limits, desk.exchange, 1};
  const auto label = desk.place();
  desk.say(label, order_state::open);
  bool shows_it_open = false;
  int most = 13;
  WHEN("they do not show the order yet") {
    shows_it_open = false;
  }
  WHEN("they still show an order that its cancels do not find") {
    desk.book.apply(command::unwanted{1, {}});
    shows_it_open = true;
    most = 22;
  }
  desk.begin();
  int look_ups = 0;
  for (const auto until = desk.now.steady + 50s; desk.now.steady < until; desk.pass(10ms)) {
    if (const auto asked = desk.care.next(lane::questions, desk.book, desk.now)) {
      const bool is_look_up = asked->what.ask.kind == question_kind::by_id;
      look_ups += is_look_up ? 1 : 0;
      if (is_look_up && shows_it_open)
        desk.say(label, order_state::open);
      desk.answer(*asked);
    }
    if (const auto cancel = desk.care.next(lane::cancels, desk.book, desk.now)) {
      desk.book.apply(command::lost{});
      desk.answer(*cancel);
    }
  }
  CHECK(look_ups >= 8);
  CHECK(look_ups <= most);
}

SCENARIO("failures early in a proof do not lengthen the pause after a failure of its last look-up") {
  care_desk desk;
  desk.place();
  desk.begin();
  desk.pass(10s);
  for (int i = 0; i < 5; ++i)
    desk.care.failed(desk.next().value(), desk.book, desk.now);
  desk.answer(desk.next().value());
  auto asked = desk.next().value();
  for (; asked.what.ask.kind != question_kind::by_label; asked = desk.next().value())
    desk.answer(asked);
  desk.care.failed(asked, desk.book, desk.now);
  const auto failed_at = desk.now.steady;
  REQUIRE(desk.next());
  CHECK(desk.now.steady - failed_at < 1s);
}

SCENARIO("where queries are dear, one order at a time probes a lag, and all follow its success") {
  constexpr std::size_t orders = 40;
  care_desk desk;
  care_limits limits;
  limits.list_gap = 2s;
  desk.care = caretaker{limits, desk.exchange, 1};
  for (std::size_t i = 0; i < orders; ++i)
    desk.say(desk.place(), order_state::open);
  desk.begin();
  std::size_t look_ups = 0;
  const auto run = [&](base::duration span, std::uint64_t shown_from) {
    for (const auto until = desk.now.steady + span; desk.now.steady < until; desk.pass(10ms))
      while (const auto asked = desk.care.next(lane::questions, desk.book, desk.now)) {
        const bool is_look_up = asked->what.ask.kind == question_kind::by_id;
        look_ups += is_look_up ? 1 : 0;
        if (is_look_up && asked->intent >= shown_from)
          desk.say(asked->what.label, order_state::open);
        desk.answer(*asked);
      }
  };
  run(30s, orders + 1);
  REQUIRE(desk.book.doubt_count() == orders);
  CHECK(look_ups <= 2 * orders + 13);
  WHEN("the lag ends") {
    run(8100ms, 1);
    CHECK(desk.book.doubt_count() == 0);
  }
  WHEN("one order stays unknown") {
    run(16200ms, 2);
    CHECK(desk.book.doubt_count() == 1);
  }
}
