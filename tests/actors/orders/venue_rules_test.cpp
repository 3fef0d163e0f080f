// What ledgers and proofs do differently at other exchanges than Deribit.
#include "actors/orders/number_rules.hpp"
#include "actors/orders/order_names.hpp"
#include "tests/actors/orders/care_fixture.hpp"

#include <doctest/doctest.h>

namespace cafnode::test {

namespace {

/// An order that was proven absent, and is sent again under its label.
struct resent_order : care_desk {
  resent_order() : label{place()} {
    begin();
    know_nothing();
    REQUIRE(at(label).latest().ending == ending::absent);
    std::string written;
    command::append_to(written, command::place_again{1, 0, base::to_unix_ms(now.wall) + fence_ms, {}, true});
    command::any read;
    REQUIRE(command::read_from(written, read));
    REQUIRE(book.apply(read).label == label);
  }

  std::string label;
};

} // namespace

SCENARIO("an absent order that is sent again under its label is one attempt") {
  resent_order rig;
  CHECK(rig.at(rig.label).attempts.size() == 1);
  CHECK(rig.book.open_count() == 1);
  WHEN("the first one turns up") {
    CHECK(rig.say(rig.label, venues::order_state::open).alarm == alarm_kind::none);
    CHECK(rig.at(rig.label).latest().standing == standing::open);
  }
  WHEN("it does not leave, or is refused for now") {
    rig.book.apply(command::unsent{rig.label});
    REQUIRE(rig.book.apply(command::place_again{1, 0, fence_ms, {}, true}).label == rig.label);
    rig.book.apply(command::refused{rig.label, "busy", true});
    CHECK(rig.book.apply(command::place_again{1, 0, fence_ms, {}, true}).label == rig.label);
  }
  WHEN("it is refused for good") {
    rig.book.apply(command::refused{rig.label, "no funds", false});
    CHECK(is_settled(rig.at(rig.label)));
  }
  WHEN("the exchange says that it has the label, and its queries go on denying that") {
    rig.book.apply(command::errored{rig.label, std::string{label_taken_note} + "duplicate"});
    rig.book.apply(command::doubted{rig.label});
    CHECK(rig.know_nothing().size() == 50);
    CHECK(rig.book.doubt_count() == 1);
    rig.pass(1h);
    rig.know_nothing();
    CHECK(is_settled(rig.at(rig.label)));
  }
}

SCENARIO("two instruments may have orders with one id") {
  ledger_desk rig;
  auto other = ledger_desk::terms();
  other.instrument = "ETH";
  const auto first = rig.place();
  const auto second = rig.place(other);
  rig.book.apply(command::acknowledged{first, "7"});
  rig.book.apply(command::acknowledged{second, "7"});
  venues::fill_report unlabelled;
  unlabelled.trade_id = "t";
  unlabelled.order_id = "7";
  unlabelled.instrument = "ETH";
  unlabelled.amount = whole(3);
  CHECK(rig.book.apply(command::traded{unlabelled}).label == second);
  rig.say(first, venues::order_state::cancelled, 0, 1, "7");
  CHECK(rig.book.number_of_order("BTC-PERPETUAL", "7") == 1);
  CHECK(rig.book.number_of_order("ETH", "7") == 2);
  CHECK(rig.book.number_of_order("SOL", "7") == 0);
}

SCENARIO("an id that a finished order has had on another instrument does not name a live one") {
  ledger_desk rig;
  auto other = ledger_desk::terms();
  other.instrument = "ETH";
  const auto first = rig.place();
  const auto second = rig.place(other);
  rig.book.apply(command::acknowledged{second, "7"});
  CHECK_FALSE(orders::is_ambiguous(rig.book, "7"));
  rig.book.apply(command::acknowledged{first, "7"});
  rig.say(first, venues::order_state::cancelled, 0, 1, "7");
  REQUIRE(rig.book.live().size() == 1);
  CHECK(orders::is_ambiguous(rig.book, "7"));
  CHECK_FALSE(orders::is_ambiguous(rig.book, second));
}

SCENARIO("an answer counts from when it was asked for, unless the exchange dates what it has read") {
  proof_rules rules;
  CHECK(evidence_ms(900, 100, rules) == 900);
  CHECK(evidence_ms(0, 100, rules) == 100);
  rules.answers_are_dated = false;
  CHECK(evidence_ms(900, 100, rules) == 100);
  CHECK(evidence_ms(50, 100, rules) == 50);
}

SCENARIO("the terms of an order whose edit was lost are believed only after the venue's own lag") {
  ledger_desk rig;
  const auto label = rig.place();
  rig.say(label, venues::order_state::open);
  rig.book.apply(command::edit{label, {whole(10), whole(101), fence_ms}});
  rig.book.apply(command::lost{});
  evidence known;
  known.looked_up_ms = 1;
  known.sought_trades = true;
  known.shown_ms = fence_ms + 10'000; // so no marker is needed
  CHECK(next_step(rig.at(label), known, {}).value().from_ms == fence_ms + 2000);
  CHECK(next_step(rig.at(label), known, {10'000}).value().from_ms == fence_ms + 10'000);
}

SCENARIO("with markers off, an edit in doubt is given up after the lag alone") {
  ledger_desk rig;
  const auto label = rig.place();
  rig.say(label, venues::order_state::open);
  rig.book.apply(command::edit{label, {whole(10), whole(101), fence_ms}});
  rig.book.apply(command::lost{});
  evidence known;
  known.looked_up_ms = fence_ms;
  known.sought_trades = true;
  CHECK(next_step(rig.at(label), known, {}).value().seeks_marker);
  const auto without = next_step(rig.at(label), known, {.sends_markers = false}).value();
  CHECK(without.ask.kind == question_kind::by_id);
  CHECK(without.from_ms == fence_ms + 2000);
}

SCENARIO("an order has to be worth what its instrument asks") {
  venues::instrument_rules rules;
  rules.name = "X";
  CHECK_FALSE(wrong_value(rules, whole(1), whole(1)));
  rules.value_min = whole(5);
  CHECK(wrong_value(rules, whole(2), whole(2)).value() == "2 at 2 is worth less than X takes: 5 at least");
  CHECK_FALSE(wrong_value(rules, whole(1), whole(5)));
  rules.is_inverse = true;
  CHECK(wrong_value(rules, whole(4), whole(60'000)));
  CHECK_FALSE(wrong_value(rules, whole(5), whole(1)));
}

SCENARIO("the words of stored orders give the cause of a cancel") {
  using venues::cancel_cause;
  CHECK(venues::cancel_cause_of("cancel_on_disconnect") == cancel_cause::connection_lost);
  CHECK(venues::cancel_cause_of("user_request") == cancel_cause::user);
  CHECK(venues::cancel_cause_of("edit_post_only_reject") == cancel_cause::edit);
  CHECK(venues::cancel_cause_of("mmp_trigger") == cancel_cause::other);
  CHECK(venues::cancel_cause_of("") == cancel_cause::none);
}

} // namespace cafnode::test
