#include "actors/orders/rollback.hpp"
#include "actors/orders/rollback_check.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

#include <array>

using namespace cafnode;
using namespace cafnode::test;

namespace {

using kind = question_kind;
using kinds = std::vector<kind>;

constexpr std::int64_t hour_ms = 3'600'000;

/// A ledger with one order that rests.
struct copied : ledger_desk {
  copied() { say(place(), venues::order_state::open, 0, birth_ms); }

  [[nodiscard]] std::string label(std::uint64_t intent, std::uint32_t attempt, std::uint32_t mark = 0) const {
    return book.labels().write({birth_ms, intent, mark, attempt});
  }
};

kinds asked_by(rollback_check& check) {
  kinds all;
  while (check.has_next())
    all.push_back(check.take_next().ask.kind);
  return all;
}

} // namespace

SCENARIO("a later attempt and a higher number are labels that a ledger never gave out, and no others") {
  copied one;
  one.book.apply(command::started{birth_ms});
  const rollback_check check{one.book, {birth_ms}};
  CHECK(check.is_unknown(one.book, one.label(1, 2), 0));
  CHECK(check.is_unknown(one.book, one.label(2, 1), 0));
  CHECK_FALSE(check.is_unknown(one.book, one.label(1, 1), 0));
  CHECK_FALSE(check.is_unknown(one.book, one.book.labels().write({birth_ms - 1, 2, 0, 1}), 0));
  CHECK_FALSE(check.is_unknown(one.book, "somebody else's", 0));
}

SCENARIO("many instruments are checked by their wide list, and one by one if the exchange refuses that") {
  copied one;
  for (int strike = 0; strike < 20; ++strike) {
    command::place option;
    option.terms.instrument = "OPT-" + std::to_string(strike);
    option.terms.amount = base::numeric::whole(1);
    one.book.apply(option);
  }
  const venues::wide_lists lists{
      [](std::string_view name) -> std::string_view { return name.starts_with("OPT-") ? "OPT" : ""; }};
  rollback_check check{one.book, {.now_ms = birth_ms, .wide_lists = lists}};
  CHECK(check.wide_members().size() == 20);
  CHECK(asked_by(check).size() == 2);
  CHECK_FALSE(check.read_singly("OPT-1"));
  CHECK(check.read_singly("OPT"));
  CHECK(asked_by(check).size() == 20);
}

SCENARIO("an order that the ledger has forgotten, or that left ahead of its record in time, proves no rollback") {
  const copied one;
  rollback_check check{one.book, {.now_ms = birth_ms, .planned = 5, .ahead_until_ms = 100}};
  CHECK_FALSE(check.is_unknown(one.book, one.label(5, 1), 0));
  CHECK_FALSE(check.is_unknown(one.book, one.label(6, 1, 77), 100));
  CHECK(check.is_unknown(one.book, one.label(6, 1, 77), 101));
  check.learned(6);
  CHECK_FALSE(check.is_unknown(one.book, one.label(6, 1, 77), 101));
}

SCENARIO("a late fill of an unlogged order proves no rollback, but a late order or a far number does") {
  copied state;
  const rollback_check check{state.book, {.now_ms = birth_ms + hour_ms, .planned = 5, .ahead_until_ms = 100}};
  venues::fill_report fill;
  fill.order_id = "o-6";
  fill.trade_id = "t-6";
  fill.instrument = "BTC-PERPETUAL";
  fill.amount = fill.price = base::numeric::whole(10);
  fill.at_ms = birth_ms; // the exchange has forgotten its order
  fill.label = state.label(6, 1, 77);
  CHECK(check.is_unknown(state.book, fill.label, check.placed_ms(state.book, fill)));
  fill.at_ms = birth_ms + hour_ms;
  fill.label = state.label(6 + numbers_of_lost_block, 1, 77);
  CHECK(check.is_unknown(state.book, fill.label, check.placed_ms(state.book, fill)));
  fill.label = state.label(6, 1, 77);
  CHECK_FALSE(check.is_unknown(state.book, fill.label, check.placed_ms(state.book, fill)));
  state.book.apply(command::traded{fill});
  REQUIRE(state.book.find_attempt(fill.label) != nullptr);
  CHECK_FALSE(check.is_unknown(state.book, fill.label, 100));
  CHECK(check.is_unknown(state.book, fill.label, 101));
}

SCENARIO("the check asks one question for each instrument, and for trades only if orders may be forgotten") {
  rollback_check fresh{ledger_desk{}.book, {birth_ms}};
  CHECK(asked_by(fresh).empty());
  rollback_check recent{copied{}.book, {birth_ms}};
  CHECK(asked_by(recent) == kinds{kind::closed_orders});
  rollback_check old{copied{}.book, {birth_ms + hour_ms}};
  CHECK(asked_by(old) == kinds{kind::closed_orders, kind::fills_since});
}

SCENARIO("after a rollback the trades are read, also of what the account holds") {
  rollback_check check{copied{}.book, {birth_ms}};
  CHECK(check.found("BTC-PERPETUAL"));
  CHECK_FALSE(check.found("BTC-PERPETUAL"));
  CHECK(asked_by(check) == kinds{kind::closed_orders, kind::fills_since, kind::fills_since, kind::positions});
  venues::positions_listed held;
  held.positions.emplace_back().instrument = "ETH-PERPETUAL";
  check.answered(held);
  CHECK(asked_by(check) == kinds{kind::closed_orders, kind::fills_since});
}

SCENARIO("after a rollback each list of the account is read, and its last part once more") {
  constexpr std::array<std::string_view, 2> lists{"BTC", "ETH"};
  const auto now_ms = birth_ms + hour_ms;
  rollback_check check{ledger_desk{}.book, {.now_ms = now_ms, .is_known = true, .account_lists = lists}};
  for (const bool is_again : {false, true}) {
    for (const auto list : lists) {
      const auto next = check.take_next();
      CHECK((next.is_of_account && next.ask.instrument == list));
      CHECK((next.ask.since_ms > birth_ms) == is_again);
    }
    CHECK(asked_by(check).size() == (is_again ? 0 : 1));
    CHECK(check.read_trades_again() == !is_again);
  }
}

SCENARIO("a search that goes on beside new orders takes only the numbers of its gap for unknown") {
  copied one;
  one.book.apply(skip_past(one.book, numbers_after_rollback));
  rollback_check first{one.book, {.now_ms = birth_ms, .is_known = true}};
  const auto gap = first.gap().value();
  first.keep_to_gap();
  CHECK(first.is_unknown(one.book, one.label(2, 1), 0));
  CHECK_FALSE(first.is_unknown(one.book, one.label(gap.up_to + 1, 1), 0));
  CHECK(first.is_later(one.book, one.label(gap.up_to + 1, 1)));

  one.say(one.place(), venues::order_state::open, 0, birth_ms + hour_ms);
  CHECK_FALSE(rollback_check{one.book, {birth_ms + hour_ms}}.is_unknown(one.book, one.label(2, 1), 0));
  rollback_check resumed{one.book, {.now_ms = birth_ms + hour_ms, .unproven = gap}};
  CHECK(resumed.is_unknown(one.book, one.label(2, 1), 0));
  CHECK(resumed.was_known(2));
  CHECK_FALSE(resumed.was_known(gap.up_to + 5));
  asked_by(resumed);
  resumed.read_all_again();
  CHECK(resumed.take_next().ask.kind == kind::open_orders);
  CHECK(resumed.take_next().ask.kind == kind::closed_orders);
  CHECK(resumed.take_next().ask.since_ms == gap.since_ms);
}

SCENARIO("where the account's list has no labels, each of its pages names instruments to read") {
  rollback_check check{ledger_desk{}.book, {.now_ms = birth_ms, .is_known = true}};
  auto next = check.take_next();
  CHECK(asked_by(check) == kinds{kind::positions});
  venues::fills_listed page{0, {}, true, 0, 0, birth_ms};
  page.fills.emplace_back().instrument = "of others";
  check.answered(next, page);
  next = check.take_next();
  CHECK_FALSE(check.has_next());
  page.fills.front().lacks = venues::field_label;
  page.has_more = false;
  check.answered(next, page);
  CHECK(asked_by(check) == kinds{kind::closed_orders, kind::fills_since});
}

SCENARIO("an order is yet to be found only while a ledger that has left its number out has planned nothing since") {
  ledger_desk one{{.ended_max = 1}};
  const auto forgotten = one.place();
  one.book.apply(command::unsent{forgotten});
  for (int more = 0; more < 100; ++more)
    one.book.apply(command::unsent{one.place()});
  const auto label = [&one](std::uint64_t intent) { return one.book.labels().write({birth_ms, intent, 0, 1}); };
  const auto lacking = label(one.book.last_number() + 1);
  const auto found = label(one.book.last_number() + 2);
  one.book.apply(skip_past(one.book, numbers_after_rollback));
  REQUIRE(one.book.has_forgotten(forgotten));
  CHECK_FALSE(is_yet_to_find(one.book, forgotten));
  CHECK(is_yet_to_find(one.book, lacking));
  one.say(found, venues::order_state::open);
  CHECK_FALSE(is_yet_to_find(one.book, found));
  CHECK(is_yet_to_find(one.book, lacking));
  one.place();
  CHECK_FALSE(is_yet_to_find(one.book, lacking));
}

SCENARIO("closed orders are read back to the ledger's last news, and trades where they are too many") {
  venues::orders_listed page;
  page.has_more = true;
  page.orders.push_back(ledger_desk::report("other", venues::order_state::cancelled, 0, 1));
  rollback_check reached{copied{}.book, {birth_ms}};
  reached.answered(reached.take_next(), page);
  CHECK_FALSE(reached.has_next());

  page.orders.front().updated_ms = birth_ms;
  rollback_check endless{copied{}.book, {birth_ms}};
  for (std::size_t read = 0; read < rollback_check::pages_max; ++read) {
    const auto next = endless.take_next();
    CHECK(next.ask.offset == read);
    endless.answered(next, page);
  }
  CHECK(asked_by(endless) == kinds{kind::fills_since});
}

SCENARIO("pages of trades, tries and instruments without live orders are bounded") {
  rollback_check check{copied{}.book, {birth_ms + hour_ms}};
  std::size_t pages = 0;
  std::size_t tries = 0;
  while (check.has_next()) {
    const auto next = check.take_next();
    if (next.ask.kind == kind::fills_since) {
      ++pages;
      check.answered(next, venues::fills_listed{0, {}, true, 0, 0, next.ask.since_ms + 1});
    } else {
      ++tries;
      check.retry(next);
    }
  }
  CHECK(pages == rollback_check::pages_max);
  CHECK(tries == rollback_check::tries_max);

  ledger_desk wide;
  for (auto terms = ledger_desk::terms(); terms.instrument.size() < 40; terms.instrument += "X")
    wide.book.apply(command::unsent{wide.place(terms)});
  rollback_check idle{wide.book, {birth_ms}};
  CHECK(asked_by(idle).size() == rollback_check::idle_instruments_max);
}

SCENARIO("a ledger can skip past any number") {
  ledger_desk one;
  one.book.apply(skip_past(one.book, 1'234'567));
  CHECK(one.at(one.place()).number > 1'234'567);
}
