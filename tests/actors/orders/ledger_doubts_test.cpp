#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::test;
using venues::order_state;

namespace {

standing standing_of(const ledger_desk& desk, const std::string& label) {
  return desk.at(label).latest().standing;
}

} // namespace

SCENARIO("the end of an order is believed, whatever time stands on it; an older report of it is not") {
  ledger_desk desk;
  const auto label = desk.place();
  desk.say(label, order_state::open, 4, 10);
  CHECK_FALSE(desk.say(label, order_state::open, 2, 11).changed);
  CHECK(desk.say(label, order_state::cancelled, 4, 9).changed);
  CHECK(standing_of(desk, label) == standing::over);
  CHECK_FALSE(desk.say(label, order_state::open, 4, 10).changed);
  CHECK(standing_of(desk, label) == standing::over);
  AND_WHEN("the exchange goes on to speak of it as living") {
    CHECK(desk.say(label, order_state::open, 4, 11).alarm == alarm_kind::revived);
    CHECK(standing_of(desk, label) == standing::in_doubt);
  }
}

SCENARIO("of two reports of one millisecond nobody can tell the younger: the exchange is asked") {
  ledger_desk desk;
  const auto label = desk.place();
  desk.say(label, order_state::open, 0, 10);
  auto other = ledger_desk::report(label, order_state::open, 0, 10);
  other.price = whole(101);
  desk.book.apply(command::reported{other, 0});
  CHECK(standing_of(desk, label) == standing::in_doubt);
  desk.book.apply(command::reported{other, 2009});
  CHECK(standing_of(desk, label) == standing::in_doubt);
  const auto first = ledger_desk::report(label, order_state::open, 0, 10);
  desk.book.apply(command::reported{first, 2010});
  CHECK(standing_of(desk, label) == standing::open);
  CHECK(desk.at(label).price == whole(100));
}

SCENARIO("a change whose answer was lost is in doubt until it has happened or can happen no more") {
  ledger_desk desk;
  const auto label = desk.place();
  desk.say(label, order_state::open, 0, 10);
  desk.book.apply(command::edit{label, {whole(10), whole(90), 8000}});
  CHECK(standing_of(desk, label) == standing::open);
  desk.book.apply(command::doubted{label});
  desk.say(label, order_state::open, 0, 10, "1", 9999);
  CHECK(standing_of(desk, label) == standing::in_doubt);
  WHEN("the exchange says that it has happened") {
    auto changed = ledger_desk::report(label, order_state::open, 0, 11);
    changed.price = whole(90);
    desk.book.apply(command::reported{changed, 0});
    CHECK(standing_of(desk, label) == standing::open);
    CHECK(desk.at(label).price == whole(90));
  }
  WHEN("it answers as before once it refuses that change for its age") {
    desk.say(label, order_state::open, 0, 10, "1", 10'000);
    CHECK(standing_of(desk, label) == standing::open);
    CHECK(desk.at(label).price == whole(100));
  }
  WHEN("its clock was set back, so that the change looks older than the order") {
    auto changed = ledger_desk::report(label, order_state::open, 0, 5);
    changed.price = whole(90);
    desk.book.apply(command::reported{changed, 9999});
    CHECK(standing_of(desk, label) == standing::in_doubt);
    desk.book.apply(command::reported{changed, 10'000});
    CHECK(standing_of(desk, label) == standing::open);
    CHECK(desk.at(label).price == whole(90));
  }
}

SCENARIO("a change to what an order is already may still come, and undo a later one: no report ends that doubt") {
  ledger_desk desk;
  const auto label = desk.place();
  desk.say(label, order_state::open, 0, 10);
  desk.book.apply(command::edit{label, {whole(10), whole(100), 8000}});
  desk.book.apply(command::lost{});
  desk.say(label, order_state::open, 1, 11, "1", 9999);
  CHECK(standing_of(desk, label) == standing::in_doubt);
  desk.say(label, order_state::open, 1, 11, "1", 10'000);
  CHECK(standing_of(desk, label) == standing::open);
}

SCENARIO("an order that was found after a loss goes, once it is known that it was to end with its session") {
  for (const auto meaning : {after_loss::restore, after_loss::leave, after_loss::cancel}) {
    ledger_desk desk;
    const auto label = ledger_desk{}.place();
    const auto found = desk.say(label, order_state::open);
    auto terms = ledger_desk::terms();
    terms.after_loss = meaning;
    desk.book.apply(command::named{found.intent, "x", terms});
    CHECK(desk.at("x").is_wanted == (meaning != after_loss::cancel));
  }
}

SCENARIO("a found order that is named with other terms takes its open amount along") {
  ledger_desk desk;
  const auto found = desk.say(ledger_desk{}.place(), order_state::open);
  auto terms = ledger_desk::terms();
  terms.instrument = "ETH-PERPETUAL";
  desk.book.apply(command::named{found.intent, "x", terms});
  CHECK(desk.book.exposure_of({}, "BTC-PERPETUAL").is_empty());
  CHECK(desk.book.exposure_of({}, "ETH-PERPETUAL").buying == whole(10));
}

SCENARIO("after a loss everything that lives is in doubt, until the exchange has spoken of it") {
  ledger_desk desk;
  const auto known = desk.place();
  const auto asked = desk.place();
  desk.say(known, order_state::open);
  desk.book.apply(command::lost{});
  CHECK(desk.book.doubt_count() == 2);
  CHECK(desk.book.open_count() == 0);
  CHECK(desk.say(known, order_state::open).changed);
  CHECK(standing_of(desk, known) == standing::open);
  CHECK_FALSE(desk.book.apply(command::absent{known}).changed);
  CHECK(desk.book.apply(command::absent{asked}).changed);
  CHECK(desk.book.doubt_count() == 0);
}

SCENARIO("a refusal behind the exchange's own report of an order does not end it") {
  ledger_desk desk;
  const auto label = desk.place();
  desk.say(label, order_state::open);
  desk.book.apply(command::refused{label, "not_enough_funds", false});
  CHECK(standing_of(desk, label) == standing::in_doubt);
}

SCENARIO("an order that the exchange cannot speak of any more is over with what it traded") {
  ledger_desk desk;
  const auto label = desk.place();
  desk.say(label, order_state::open, 0, 1);
  desk.book.apply(command::lost{});
  SUBCASE("all of it") {
    desk.trade("t1", label, 10);
    desk.book.apply(command::forgotten{label});
    CHECK(desk.at(label).latest().report.state == order_state::filled);
  }
  SUBCASE("a part, and why it ended nobody knows") {
    desk.trade("t1", label, 4);
    desk.book.apply(command::forgotten{label});
    CHECK(desk.at(label).latest().report.state == order_state::cancelled);
    CHECK_FALSE(desk.book.apply(command::place_again{1, 0, 0}).changed);
  }
  CHECK(desk.book.live().empty());
}

SCENARIO("a report that cannot be read to the end leaves an order in doubt") {
  ledger_desk desk;
  const auto label = desk.place();
  auto partly = ledger_desk::report(label, order_state::cancelled);
  partly.lacks = venues::field_filled;
  desk.book.apply(command::reported{partly, 0});
  CHECK(standing_of(desk, label) == standing::in_doubt);
  partly.lacks = venues::field_price | venues::field_amount;
  partly.state = order_state::open;
  desk.book.apply(command::reported{partly, 0});
  CHECK(standing_of(desk, label) == standing::open);
  CHECK(desk.at(label).latest().report.price == whole(100));
}
