#include "actors/orders/errand.hpp"
#include "actors/orders/order_filter.hpp"
#include "actors/orders/order_view.hpp"
#include "actors/orders/stop_rules.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>

namespace cafnode::test {

namespace {

/// A protective stop with the ID "s", which rests at the exchange as "S1".
struct stop_fixture : ledger_desk {
  using state = venues::order_state;

  stop_fixture() { say_of_stop(state::untriggered); }

  static order_terms stop_terms() {
    auto made = terms();
    made.reduce_only = made.is_protective = true;
    made.trigger = {whole(90)};
    return made;
  }

  applied say_of_stop(state now, std::int64_t at_ms = 1, std::int64_t trigger = 90) {
    auto said = report(label, now, 0, at_ms, "S1");
    said.trigger = {whole(trigger)};
    said.cancel_reason = now == state::cancelled ? "cancel_on_disconnect" : "";
    return book.apply(command::reported{said});
  }

  venues::order_request place_again() {
    REQUIRE(book.apply(command::place_again{at("s").number, 5, fence_ms}).changed);
    const auto one = at("s");
    return request_of(one, one.latest());
  }

  void refuse_as_passed(const venues::order_request& sent) {
    book.apply(command::refused{sent.label, std::string{trigger_passed_note} + "too late"});
  }

  std::string label = place(stop_terms(), "s");
};

} // namespace

TEST_CASE("a stop is one order with one fill, in whichever order the news of its firing comes") {
  using state = venues::order_state;
  std::array turns{0, 1, 2, 3, 4, 4};
  do {
    stop_fixture it;
    const auto name = view_of(it.at("s"), it.book.labels(), "alpha").order_id;
    for (const auto turn : turns) {
      const auto done = turn == 0   ? it.say_of_stop(state::untriggered)
                        : turn == 1 ? it.say_of_stop(state::triggered, 2)
                        : turn == 2 ? it.say(it.label, state::open, 0, 2, "7")
                        : turn == 3 ? it.say(it.label, state::filled, 10, 3, "7")
                                    : it.trade("t1", it.label, 10, "7");
      REQUIRE(done.alarm == alarm_kind::none);
    }
    const auto view = view_of(it.at("s"), it.book.labels(), "alpha");
    REQUIRE((view.order_id == name && view.has_fired && view.status == order_status::filled));
    REQUIRE((view.filled == whole(10) && it.book.live().empty() && it.at("s").attempts.size() == 1));
    REQUIRE(it.book.number_of_order("BTC-PERPETUAL", "S1") == 0);
  } while (std::ranges::next_permutation(turns).found);
}

TEST_CASE_FIXTURE(stop_fixture, "a stop that has fired is looked up as a stop until its order is known") {
  say_of_stop(state::triggered, 2);
  CHECK(next_step(at("s"), {}, {}).value().ask.is_stop);
  say(label, state::open, 0, 2, "7");
  book.apply(command::lost{});
  const auto asked = next_step(at("s"), {}, {}).value().ask;
  CHECK((!asked.is_stop && asked.order_id == "7"));
}

TEST_CASE_FIXTURE(stop_fixture, "a lost stop is placed again at its last trigger") {
  book.apply(command::edit{label, {whole(10), whole(100), fence_ms, whole(95)}});
  say_of_stop(state::untriggered, 2);
  CHECK(at("s").latest().edit);
  say_of_stop(state::untriggered, 3, 95);
  CHECK_FALSE(at("s").latest().edit);
  say_of_stop(state::cancelled, 4, 95);
  CHECK(price_of(place_again().trigger) == whole(95));
}

TEST_CASE_FIXTURE(stop_fixture, "what a stop has made is placed again without a trigger") {
  trade("t1", label, 4, "7");
  lose(label, 4, "7");
  const auto again = place_again();
  CHECK((!again.trigger && again.amount == whole(6)));
}

TEST_CASE_FIXTURE(stop_fixture, "a lost stop falls back to its old trigger, and fires if the market has passed that") {
  say_of_stop(state::cancelled, 2);
  book.apply(command::amended{at("s").number, whole(10), whole(100), whole(80)});
  refuse_as_passed(place_again());
  const auto old = place_again();
  CHECK(price_of(old.trigger) == whole(90));
  refuse_as_passed(old);
  const auto order = place_again();
  CHECK_FALSE(order.trigger);
  book.apply(command::refused{order.label, "reduce_only: no position"});
  CHECK(is_settled(at("s")));
}

TEST_CASE_FIXTURE(stop_fixture, "a protective stop that is refused again and again is given up in the end") {
  say_of_stop(state::cancelled, 2);
  for (std::size_t tries = 0; tries < stop_refusals_max; ++tries)
    book.apply(command::refused{place_again().label, "no margin"});
  CHECK(is_settled(at("s")));
}

TEST_CASE_FIXTURE(stop_fixture, "a smaller exit ends its partner if the exchange has cut it, and not after an edit") {
  const auto profit = book.apply(command::place{.id = "p", .terms = terms(), .partner = "s"}).label;
  say(profit, state::open, 0, 1, "8");
  bool is_edited = false;
  SUBCASE("cut") {}
  SUBCASE("edited") {
    is_edited = book.apply(command::edit{profit, {whole(4), whole(100), fence_ms}}).changed;
  }
  auto end = report(profit, state::filled, 4, 2, "8");
  end.amount = whole(4);
  book.apply(command::reported{end});
  trade("t1", profit, 4, "8");
  CHECK(at("s").is_wanted == is_edited);
}

TEST_CASE_FIXTURE(stop_fixture, "a protective stop that no book fills is given up in the end") {
  for (std::size_t tries = 0; tries < stop_refusals_max; ++tries) {
    auto end = report(tries == 0 ? label : place_again().label, state::cancelled, 0, 2, std::to_string(tries));
    end.cancel_reason = "not_filled";
    book.apply(command::reported{end});
  }
  CHECK(is_settled(at("s")));
}

TEST_CASE_FIXTURE(stop_fixture, "a new stop on the wrong side is refused, and does not fire") {
  book.apply(command::refused{place(stop_terms(), "late"), std::string{trigger_passed_note}});
  CHECK(view_of(at("late"), book.labels(), "alpha").reason == "trigger_passed");
}

TEST_CASE_FIXTURE(stop_fixture, "a stop that was taken for lost and fires ends its replacement") {
  say_of_stop(state::cancelled, 2);
  place_again();
  trade("t1", label, 4, "7");
  CHECK((!at("s").is_wanted && at("s").filled == whole(4)));
}

TEST_CASE_FIXTURE(stop_fixture, "an exit ends its partner once it is filled, also after a snapshot") {
  const auto profit = book.apply(command::place{.id = "p", .terms = stop_terms(), .partner = "s"}).label;
  ledger_desk next;
  book.write([&next](std::string_view item) { REQUIRE(next.book.recall(item)); });
  CHECK(next.at("s").asked == stop_terms());
  next.trade("t1", profit, 4, "8");
  CHECK(next.at("s").is_wanted);
  next.trade("t2", profit, 6, "8");
  CHECK((!next.at("s").is_wanted && next.at("s").note == partner_filled_note && next.at("p").is_wanted));
}

TEST_CASE_FIXTURE(stop_fixture, "a smaller exit cannot end a larger stop") {
  const auto stop = at("s");
  auto other = stop_terms();
  CHECK(why_no_pair(other, {}, &stop, false).empty());
  other.amount = whole(2);
  CHECK_FALSE(why_no_pair(other, {}, &stop, false).empty());
}

TEST_CASE_FIXTURE(stop_fixture, "cancel-all takes a protective stop only if it says so") {
  CHECK_FALSE(order_filter{}.matches(at("s")));
  CHECK(order_filter{.with_protective = true}.matches(at("s")));
}

TEST_CASE_FIXTURE(stop_fixture, "a stop is meant to close its edited amount, and not what the exchange has cut it to") {
  const auto edit_to = [this](std::int64_t amount) {
    book.apply(command::edit{label, {whole(amount), at("s").price, fence_ms, whole(90)}});
  };
  const auto report_amount = [this](std::int64_t amount, std::int64_t at_ms) {
    auto said = report(label, state::untriggered, 0, at_ms, "S1");
    said.trigger = {whole(90)};
    said.amount = whole(amount);
    book.apply(command::reported{said});
  };
  edit_to(4);
  CHECK(at("s").amount_to_close() == whole(4));
  report_amount(4, 2);
  edit_to(12);
  CHECK(at("s").amount_to_close() == whole(4));
  report_amount(12, 3);
  report_amount(7, 4);
  CHECK(at("s").amount == whole(7));
  CHECK(at("s").amount_to_close() == whole(12));
}

} // namespace cafnode::test
