// Reconciliation at scale, after a long absence, and with answers that cannot be used.
#include "tests/actors/orders/care_fixture.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::test;
using namespace std::chrono_literals;
using venues::order_state;

namespace {

/// So many orders rested when the connection was lost, and none is open when it is back.
struct lost_orders : care_desk {
  explicit lost_orders(std::size_t count, base::duration away = {}) {
    for (std::size_t i = 0; i < count; ++i) {
      labels.push_back(place());
      say(labels.back(), order_state::open, 0, 1, std::to_string(i));
    }
    pass(away);
    begin();
  }

  /// Answers with a page on which these orders were cancelled with their connection.
  void answer_page(const errand& asked, std::size_t from, std::size_t to, bool has_more) {
    venues::orders_listed page;
    page.has_more = has_more;
    for (auto i = from; i < to; ++i) {
      page.orders.push_back(report(labels[i], order_state::cancelled, 0, 2, std::to_string(i)));
      page.orders.back().cancel_reason = "cancel_on_disconnect";
      book.apply(command::reported{page.orders.back(), 0});
    }
    care.answered(asked, worth_of(asked.what.ask, page), book, now);
    settle();
  }

  std::vector<std::string> labels;
};

bool asks_history(const errand& asked, question_kind kind) {
  return asked.what.ask.kind == kind && asked.what.ask.is_old;
}

} // namespace

SCENARIO("1,300 lost orders take two pages, and those of the first are placed again before the second has come") {
  lost_orders all{1300};
  const auto first = all.next().value();
  CHECK(first.what.ask.kind == question_kind::closed_orders);
  CHECK_FALSE(all.care.next(lane::questions, all.book, all.now));
  CHECK_FALSE(all.care.is_through());
  all.answer_page(first, 300, 1300, true);
  CHECK(all.care.is_through());
  CHECK(all.care.next(lane::orders, all.book, all.now).value().intent == 301);
  const auto second = all.next().value();
  CHECK(second.what.ask.offset == 1000);
  CHECK_FALSE(all.care.next(lane::questions, all.book, all.now));
  all.answer_page(second, 0, 300, false);
  CHECK(all.book.doubt_count() == 0);
  CHECK_FALSE(all.next());
}

SCENARIO("a scan of closed orders waits for credits, and what it does not settle is looked up") {
  lost_orders all{10};
  auto page = all.next().value();
  GIVEN("no credits at first") {
    all.care.put_back(page, all.now.steady + 50ms);
    CHECK_FALSE(all.care.next(lane::questions, all.book, all.now));
    CHECK(all.care.due(lane::questions) == all.now.steady + 50ms);
    page = all.next().value();
    CHECK(page.what.ask.kind == question_kind::closed_orders);
    all.answer_page(page, 0, 9, true);
  }
  GIVEN("no answer") {
    all.care.failed(page, all.book, all.now);
  }
  GIVEN("pages of other orders without end") {
    for (std::size_t i = 1; i <= closed_order_scans::pages_max; ++i) {
      REQUIRE(page.what.ask.offset == (i - 1) * 1000);
      all.care.answered(page, {1, true, 0, 1000}, all.book, all.now);
      if (i < closed_order_scans::pages_max)
        page = all.next().value();
    }
  }
  CHECK(all.next().value().what.ask.kind == question_kind::by_id);
}

SCENARIO("after more than half an hour one look into the history counts for all orders, and their doubt ends") {
  lost_orders all{10, 40min};
  std::size_t histories = 0;
  while (const auto asked = all.next()) {
    histories += asks_history(*asked, question_kind::closed_orders) ? 1 : 0;
    all.answer(*asked);
  }
  CHECK(histories == 1);
  CHECK(all.book.live().empty());
}

SCENARIO("a question that is refused as malformed is told once and asked four times, however many orders need it") {
  lost_orders all{10, 40min};
  std::size_t refused = 0;
  std::size_t told = 0;
  for (int hour = 0; hour < 5; ++hour, all.pass(1h))
    while (const auto asked = all.next()) {
      if (!asks_history(*asked, question_kind::closed_orders)) {
        all.answer(*asked);
        continue;
      }
      REQUIRE(++refused < 100);
      told += all.care.refused(*asked, all.book, all.now) ? 1 : 0;
    }
  CHECK(refused == 4);
  CHECK(told == 1);
  CHECK(all.book.doubt_count() == 10);
  all.care.forget_refusals(all.book, all.now);
  CHECK(asks_history(all.next().value(), question_kind::closed_orders));
}

SCENARIO("the memory of refused questions has a bound, beyond which their kind is not asked") {
  refused_questions refused;
  question asked;
  asked.kind = question_kind::by_id;
  for (std::size_t i = 0; i < refused_questions::questions_max; ++i) {
    asked.label = std::to_string(i);
    REQUIRE(refused.wait(asked, {}) == base::duration{});
    refused.add(asked, {});
  }
  asked.label = "another";
  CHECK_FALSE(refused.wait(asked, {}));
  asked.kind = question_kind::by_label;
  CHECK(refused.wait(asked, {}) == base::duration{});
}

SCENARIO("fills of more than a day ago are asked for in the history before they are given up") {
  care_desk desk;
  const auto label = desk.place();
  desk.pass(48h);
  desk.begin({ledger_desk::report(label, order_state::open, 4, 2)});
  const auto recent = desk.next().value();
  CHECK_FALSE(recent.what.ask.is_old);
  desk.answer(recent);
  const auto history = desk.next().value();
  REQUIRE(asks_history(history, question_kind::fills_of_order));
  for (const bool is_there : {true, false}) {
    SUBCASE(is_there ? "the history has them" : "it does not") {
      if (is_there)
        desk.trade("1", label, 4);
      desk.answer(history);
      CHECK(desk.at(label).latest().trades_lost == !is_there);
      CHECK_FALSE(desk.next());
    }
  }
}

SCENARIO("an order that is older than a day is not over before both its recent and its old trades were read") {
  lost_orders all{1, 48h};
  std::vector<bool> trades_are_old;
  while (const auto asked = all.next()) {
    if (asked->what.ask.kind == question_kind::fills_of_order)
      trades_are_old.push_back(asked->what.ask.is_old);
    all.answer(*asked);
  }
  CHECK(trades_are_old == std::vector{false, true});
  CHECK(all.at(all.labels[0]).latest().ending == ending::forgotten);
}

SCENARIO("an order that was answered with an error and is proven absent is refused, and not placed again") {
  care_desk desk;
  const auto label = desk.place();
  desk.book.apply(command::errored{label, "19999 new_refusal"});
  desk.begin();
  desk.know_nothing();
  CHECK(desk.at(label).latest().ending == ending::refused);
  CHECK(desk.at(label).latest().refusal == "19999 new_refusal");
  CHECK(desk.book.live().empty());
}

SCENARIO("an unknown error does not cost an order that is being placed again after a loss") {
  care_desk desk;
  desk.lose(desk.place());
  const auto again = desk.book.apply(command::place_again{1, 0, fence_ms}).label;
  desk.book.apply(command::errored{again, "19999 new_error"});
  desk.begin();
  desk.know_nothing();
  CHECK(wants_again(desk.at(again)));
}

SCENARIO("an order that the exchange lists in an unknown state is never given up, and can be cancelled") {
  care_desk desk;
  const auto label = desk.place();
  desk.say(label, order_state::open);
  desk.begin();
  venues::orders_listed answer;
  answer.orders = {ledger_desk::report(label, order_state::unknown)};
  std::size_t questions = 0;
  for (const auto end = desk.now.steady + 10min; desk.now.steady < end; ++questions) {
    const auto asked = desk.next().value();
    const bool names_it = asked.what.ask.kind == question_kind::by_id;
    desk.care.answered(asked, names_it ? worth_of(asked.what.ask, answer) : answer_worth{}, desk.book, desk.now);
  }
  CHECK(questions < 45);
  CHECK(desk.book.doubt_count() == 1);
  desk.book.apply(command::unwanted{1, {}});
  const auto cancel = desk.next(lane::cancels).value();
  desk.answer(cancel);
  CHECK(desk.next().value().what.ask.kind == question_kind::by_id);
}

TEST_CASE("after a scan of several pages, look-ups get their turn before the next one") {
  orders::closed_order_scans scans;
  const base::time_point began{};
  scans.begin("BTC", began);
  scans.turn_page("BTC", 50, began + 4s);
  scans.end("BTC");
  CHECK_FALSE(scans.may_begin("BTC", began + 8s));
  scans.poll("BTC", began + 8s, 8'000);
  REQUIRE(scans.next(began + 8s));
  scans.turn_page("BTC", 50, began + 8s);
  CHECK_FALSE(scans.is_running("BTC"));
  CHECK(scans.may_begin("BTC", began + 14s));
}
