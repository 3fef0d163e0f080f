#include "actors/orders/order_view.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::test;
using venues::order_state;

SCENARIO("a fill counts once, for ever, and both sides of a trade of an account with itself do") {
  ledger_desk desk;
  const auto bought = desk.place();
  auto sale = ledger_desk::terms();
  sale.side = venues::side::sell;
  const auto sold = desk.place(sale);
  desk.say(bought, order_state::open);
  desk.say(sold, order_state::open, 0, 1, "2");
  CHECK(desk.trade("t1", bought, 10, "1").fill);
  CHECK(desk.trade("t1", sold, 10, "2").fill);
  CHECK(desk.book.sums().all().at("BTC-PERPETUAL").is_zero());
  desk.say(bought, order_state::filled, 10, 2);
  for (int i = 0; i < 3; ++i)
    CHECK_FALSE(desk.trade("t1", bought, 10, "1").fill);
  CHECK(desk.at(bought).filled == whole(10));
}

SCENARIO("an order is settled only when its fills add up to what was filled") {
  ledger_desk desk;
  const auto label = desk.place();
  desk.say(label, order_state::filled, 10);
  CHECK(desk.book.live().size() == 1);
  desk.trade("t1", label, 4);
  CHECK(desk.book.live().size() == 1);
  SUBCASE("the rest comes") {
    desk.trade("t2", label, 6);
  }
  SUBCASE("the exchange does not tell the rest any more") {
    desk.book.apply(command::trades_lost{label});
  }
  CHECK(desk.book.live().empty());
}

SCENARIO("a fill may come before any report of its order, and without its label") {
  ledger_desk desk;
  const auto label = desk.place();
  CHECK(desk.trade("t1", label, 4).fill);
  CHECK(desk.at(label).latest().report.filled == whole(4));
  desk.say(label, order_state::open, 4);
  CHECK(desk.trade("t2", "", 2).fill);
  CHECK_FALSE(desk.trade("t3", "", 2, "somebody's").fill);
  CHECK_FALSE(desk.trade("t3", "manual", 2, "somebody's").fill);
  CHECK(desk.at(label).filled == whole(6));
}

SCENARIO("a fill of an order that nobody knew brings the order with it") {
  ledger_desk desk;
  const auto label = label_shape{"alpha", "test"}.write({7, 5, 0, 1});
  const auto told = desk.trade("t1", label, 4, "77");
  CHECK(told.fill);
  CHECK(told.alarm == alarm_kind::stray);
  CHECK(desk.book.doubt_count() == 1);
  CHECK(desk.at(label).filled == whole(4));
}

SCENARIO("a fill whose amount cannot be read is none yet") {
  ledger_desk desk;
  const auto label = desk.place();
  venues::fill_report fill;
  fill.trade_id = "t1";
  fill.label = label;
  fill.lacks = venues::field_amount;
  CHECK_FALSE(desk.book.apply(command::traded{fill}).changed);
}

SCENARIO("an order of which nothing but a trade was ever heard was there") {
  ledger_desk desk;
  const auto label = desk.place();
  desk.book.apply(command::lost{});
  desk.trade("1", label, 10, "77");
  CHECK(desk.book.number_of("77") == 1);
  CHECK_FALSE(desk.book.apply(command::absent{label}).changed);
  desk.book.apply(command::forgotten{label});
  CHECK(desk.at(label).latest().report.state == venues::order_state::filled);
}

SCENARIO("an order that trades was there, whatever was said of it, and what is left of it may live") {
  ledger_desk desk;
  const auto label = desk.place();
  GIVEN("one that the exchange had refused") {
    desk.book.apply(command::refused{label, "not_enough_funds", false});
    REQUIRE(desk.book.live().empty());
    const auto taken = desk.trade("t1", label, 4);
    CHECK(taken.alarm == alarm_kind::revived);
    CHECK(is_in_doubt(desk.at(label)));
    THEN("it is open again once the exchange says so, and a fill more is no news of that kind") {
      desk.say(label, order_state::open, 4);
      CHECK(desk.at(label).latest().standing == standing::open);
      CHECK(desk.trade("t2", label, 1).alarm == alarm_kind::none);
    }
  }
  GIVEN("one that was proven absent, and placed again") {
    desk.book.apply(command::lost{});
    REQUIRE(desk.book.apply(command::absent{label}).changed);
    const auto again = desk.book.apply(command::place_again{desk.at(label).number, 0, fence_ms}).label;
    desk.say(again, order_state::open, 0, 1, "2");
    CHECK(desk.trade("t1", label, 4, "1").alarm == alarm_kind::revived);
    THEN("what is left of it has to go") {
      const auto one = desk.at(label);
      CHECK(has_to_go(one, one.attempts.front()));
      CHECK_FALSE(has_to_go(one, one.latest()));
    }
  }
}

SCENARIO("the average of a report does not stand for a fill that came after it") {
  ledger_desk desk;
  const auto label = desk.place();
  auto half = ledger_desk::report(label, order_state::open, 5);
  half.average_price = whole(100);
  desk.book.apply(command::reported{half, 0});
  desk.trade("t1", label, 5);
  venues::fill_report last;
  last.trade_id = "t2";
  last.label = label;
  last.order_id = "1";
  last.instrument = "BTC-PERPETUAL";
  last.amount = whole(5);
  last.price = whole(110);
  desk.book.apply(command::traded{last});
  const auto view = view_of(desk.at(label), desk.book.labels(), "alpha");
  CHECK(view.status == order_status::filled);
  CHECK(view.average_price == whole(105));
}

SCENARIO("a fill that comes before the report of an edit shows the new terms, if it proves them") {
  const auto view_after = [](std::int64_t amount, std::int64_t fill_price) {
    ledger_desk desk;
    const auto label = desk.place();
    desk.say(label, order_state::open);
    desk.book.apply(command::edit{label, {.amount = whole(amount), .price = whole(105)}});
    venues::fill_report fill;
    fill.trade_id = "t1";
    fill.label = label;
    fill.order_id = "1";
    fill.instrument = "BTC-PERPETUAL";
    fill.amount = whole(amount);
    fill.price = whole(fill_price);
    fill.at_ms = 2;
    desk.book.apply(command::traded{fill});
    return view_of(desk.at(label), desk.book.labels(), "alpha");
  };
  const auto larger = view_after(20, 100);
  CHECK((larger.status == order_status::filled && larger.terms.amount == whole(20) && larger.is_edited));
  CHECK(view_after(10, 103).terms.price == whole(105));
  CHECK(view_after(10, 100).terms.price == whole(100)); // the order may have filled as it was
}
