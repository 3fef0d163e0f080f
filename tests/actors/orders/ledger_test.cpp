#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

#include <string>
#include <vector>

using namespace cafnode;
using namespace cafnode::test;
using venues::order_state;

SCENARIO("an order is known by its number, its user's id, its label and its exchange's id, also when it is over") {
  ledger_desk desk;
  const auto label = desk.place(ledger_desk::terms(), "hedge-7");
  desk.say(label, order_state::open);
  for (int i = 0; i < 2; ++i) {
    for (const auto& name : std::vector<std::string>{"hedge-7", label, "1"})
      CHECK(desk.book.number_of(name) == 1);
    CHECK_FALSE(desk.book.why_not({"hedge-7", ledger_desk::terms(), 0, 0}).empty());
    desk.say(label, order_state::cancelled);
    CHECK(desk.book.live().empty());
  }
  CHECK(desk.book.number_of("nobody") == 0);
}

SCENARIO("an order that its connection's end cancelled is placed again for the remainder, once all is known") {
  ledger_desk desk;
  const auto first = desk.place();
  desk.say(first, order_state::open);
  desk.lose(first, 3);
  CHECK_FALSE(desk.book.apply(command::place_again{1, 0, 0}).changed); // a fill is missing
  desk.trade("t1", first, 3);
  const auto again = desk.book.apply(command::place_again{1, 0, 2 * fence_ms});
  REQUIRE(again.changed);
  CHECK(again.label != first);
  CHECK(desk.at(first).latest().report.amount == whole(7));
  CHECK_FALSE(desk.book.apply(command::place_again{1, 0, 0}).changed); // one at a time
  desk.say(again.label, order_state::filled, 7, 3, "2");
  desk.trade("t2", again.label, 7, "2");
  CHECK(desk.book.live().empty());
  CHECK(desk.at(first).filled == whole(10));
  CHECK(desk.book.sums().all().at("BTC-PERPETUAL") == whole(10));
}

SCENARIO("what its user does not want back is not placed again") {
  ledger_desk desk;
  auto terms = ledger_desk::terms();
  GIVEN("an order that is to be left as the loss left it") {
    terms.after_loss = after_loss::leave;
    desk.lose(desk.place(terms));
  }
  GIVEN("one that its user cancelled before anybody knew what became of it") {
    const auto label = desk.place(terms);
    desk.book.apply(command::lost{});
    desk.book.apply(command::unwanted{1, {}});
    desk.lose(label);
  }
  GIVEN("one that somebody cancelled") {
    const auto label = desk.place(terms);
    desk.say(label, order_state::cancelled);
  }
  GIVEN("one that was refused") {
    desk.book.apply(command::refused{desk.place(terms), "not_enough_funds", true});
  }
  GIVEN("one that was never sent") {
    desk.book.apply(command::unsent{desk.place(terms)});
  }
  CHECK_FALSE(desk.book.apply(command::place_again{1, 0, 0}).changed);
  CHECK(desk.book.live().empty());
}

SCENARIO("of one intent one order lives: what is found beside it has to go") {
  ledger_desk desk;
  const auto first = desk.place();
  desk.book.apply(command::lost{});
  REQUIRE(desk.book.apply(command::absent{first}).changed);
  const auto second = desk.book.apply(command::place_again{1, 0, 0}).label;
  desk.say(second, order_state::open, 0, 1, "2");
  WHEN("an order that was proven never placed lives after all") {
    const auto told = desk.say(first, order_state::open, 0, 2, "1");
    CHECK(told.alarm == alarm_kind::revived);
    const auto known = desk.at(first);
    CHECK(has_to_go(known, known.attempts[0]));
    CHECK_FALSE(has_to_go(known, known.attempts[1]));
  }
  WHEN("two orders stand under one label") {
    const auto told = desk.say(second, order_state::open, 0, 2, "3");
    CHECK(told.alarm == alarm_kind::second);
    const auto known = desk.at(first);
    REQUIRE(known.attempts.size() == 3);
    CHECK(has_to_go(known, known.attempts[2]));
    CHECK_FALSE(has_to_go(known, known.attempts[1]));
    CHECK(known.latest().report.order_id == "2");
  }
}

SCENARIO("an order of ours that no record tells of is taken in, and nobody else's is") {
  ledger_desk desk;
  const auto label = label_shape{"alpha", "test"}.write({7, 5, 0, 1});
  CHECK(desk.say(label, order_state::open).alarm == alarm_kind::stray);
  CHECK(desk.book.open_count() == 1);
  CHECK_FALSE(desk.say("alpha.mm", order_state::open, 0, 1, "9").changed);
  CHECK_FALSE(desk.say("", order_state::open, 0, 1, "10").changed);
  desk.say(label, order_state::cancelled, 0, 2);
  CHECK(desk.book.live().empty());
  CHECK(desk.at(label).asked.after_loss == after_loss::leave);
}

SCENARIO("numbers that a process may have used without a record are not used again") {
  ledger_desk desk;
  const auto before = desk.place();
  desk.book.apply(command::started{});
  const auto lost = label_shape{"alpha", "test"}.write({birth_ms, 2, 0, 1});
  CHECK(desk.place() != lost);
  CHECK(desk.say(lost, order_state::open, 0, 1, "2").alarm == alarm_kind::stray);
}

SCENARIO("a connection carries only so many orders") {
  ledger_desk desk{{2, 100, 2000}};
  desk.place();
  CHECK(desk.book.why_not({{}, ledger_desk::terms(), 0, 0}).empty());
  desk.place();
  CHECK_FALSE(desk.book.why_not({{}, ledger_desk::terms(), 0, 0}).empty());
}

SCENARIO("the number of an order that the ledger does not remember is given to no other") {
  ledger_desk desk;
  venues::order_report found;
  found.label = label_shape{"alpha", "test"}.write({birth_ms, 1, 0, 1});
  found.order_id = "77";
  found.instrument = "ETH-PERPETUAL";
  found.amount = whole(50);
  CHECK(desk.book.apply(command::reported{found, 0}).alarm == alarm_kind::stray);
  const auto label = desk.place(ledger_desk::terms(20));
  CHECK(label != found.label);
  CHECK(desk.at(label).amount == whole(20));
}
