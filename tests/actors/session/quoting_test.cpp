// What a bot that quotes meets: many edits of one order, and many cancels at once.
#include "actors/session/asked_again.hpp"
#include "actors/session/cancel_while_down.hpp"
#include "actors/session/gate/cancel_queue.hpp"
#include "actors/session/gate/edit_echoes.hpp"
#include "runtime/process/tell.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

using session::outcome;
using session::refusal_reason;
using session::was_sent;
using venues::order_state;

base::numeric units(std::int64_t count) {
  return base::numeric::whole(count);
}

session::session_config owned_alone() {
  auto config = test::session_world::standard();
  config.gate.exclusive_account = true;
  return config;
}

struct quoting_world : test::session_world {
  explicit quoting_world(session::session_config config = standard()) : session_world{std::move(config)} { go_live(); }

  /// Places a quote that rests as "o<number>", at 50,000.
  void quote(int number, venues::side side = venues::side::buy) {
    world.pass(250ms); // for its credit
    auto order = test::wanted();
    order.id = "q" + std::to_string(number);
    order.side = side;
    ask_gate(order);
    labels.push_back(machine().placed.back().label);
    peer_says(venues::order_accepted{request("place"), at(50'000, 1, labels.size() - 1), {}});
  }

  /// A report of the quote with this index.
  [[nodiscard]] venues::order_report at(std::int64_t price, std::int64_t updated_ms, std::size_t index = 0,
                                        order_state state = order_state::open) const {
    auto said = test::report(labels.at(index), state, "o" + std::to_string(index));
    said.price = units(price);
    said.updated_ms = updated_ms;
    return said;
  }

  auto edit(std::int64_t price) { return ask_gate(session::edit_order{"q0", std::nullopt, units(price)}); }

  /// A trade of the first quote, without a report of its state.
  void fill(base::numeric amount) {
    venues::fill_report trade;
    trade.trade_id = "t1";
    trade.order_id = "o0";
    trade.label = labels.front();
    trade.amount = amount;
    peer_says(venues::filled{trade});
  }

  void spend_all() { context->outside.budget->drain(world.now().steady); }

  void cancel_all(orders::order_filter filter, bool is_account_wide) {
    process::tell_anonymous(process("order_gate"), session::cancel_orders{std::move(filter), is_account_wide});
    world.run();
  }

  [[nodiscard]] std::ptrdiff_t sent(std::string_view word) {
    return std::ranges::count_if(link().sent, [word](const std::string& each) { return each.starts_with(word); });
  }

  std::vector<std::string> labels;
};

} // namespace

SCENARIO("of a thousand edits that wait for the budget only the newest leaves") {
  quoting_world world;
  world.quote(0);
  world.spend_all();
  const auto first = world.edit(40'000);
  for (std::int64_t price = 40'001; price < 40'999; ++price)
    world.edit(price);
  const auto last = world.edit(40'999);
  CHECK(first->value().reason == refusal_reason::superseded);
  CHECK(first->value().sent == was_sent::no);
  world.world.pass(1900ms);
  REQUIRE(world.machine().edited.size() == 1);
  CHECK(world.machine().edited.front().price == units(40'999));
  world.peer_says(venues::order_accepted{world.request("edit"), world.at(40'999, 2), {}});
  CHECK(last->value().outcome == outcome::done);
  CHECK(last->value().sent == was_sent::yes);
}

SCENARIO("an edit of the amount is carried along by newer edits of the price") {
  quoting_world world;
  world.quote(0);
  world.spend_all();
  const auto larger = world.ask_gate(session::edit_order{"q0", units(30), std::nullopt});
  const auto replaced = world.edit(40'000);
  world.edit(41'000);
  CHECK(replaced->value().reason == refusal_reason::superseded);
  world.world.pass(1100ms);
  REQUIRE(world.machine().edited.size() == 1);
  CHECK(world.machine().edited.front().amount == units(30));
  CHECK(world.machine().edited.front().price == units(41'000));
  world.peer_says(venues::order_accepted{world.request("edit"), world.at(41'000, 2), {}});
  CHECK(larger->value().outcome == outcome::done);
}

SCENARIO("an edit waits for the answer to the one before it, and holds up no other order") {
  quoting_world world;
  world.quote(0);
  world.edit(40'000);
  const auto newer = world.edit(41'000);
  world.peer_says(venues::order_updated{world.at(40'000, 2)}); // the stream is ahead of the answer
  world.quote(1);
  CHECK(world.machine().edited.size() == 1);
  THEN("it leaves with that answer") {
    world.peer_says(venues::order_accepted{world.request("edit"), world.at(40'000, 2), {}});
    CHECK(world.machine().edited.back().price == units(41'000));
  }
  THEN("it does not wait for ever") {
    world.world.pass(2s);
    CHECK(newer->value().reason == refusal_reason::order_in_doubt);
  }
  THEN("a cancel ends it") {
    world.ask_gate(session::cancel_order{"q0"});
    CHECK(newer->value().reason == refusal_reason::cancelled);
  }
}

SCENARIO("edits that the exchange stamps with one millisecond cause no doubt, and no events") {
  quoting_world world;
  world.quote(0);
  const auto events = world.notices->count("order_changed");
  for (const auto price : {40'000, 41'000, 40'000, 42'000}) {
    const auto edited = world.edit(price);
    world.peer_says(venues::order_accepted{world.request("edit"), world.at(price, 1), {}});
    CHECK(edited->value().outcome == outcome::done);
  }
  for (const auto price : {50'000, 40'000, 41'000, 40'000, 42'000}) // the stream is late
    world.peer_says(venues::order_updated{world.at(price, 1)});
  CHECK(world.book().doubt_count() == 0);
  CHECK(world.book().live().begin()->second.price == units(42'000));
  CHECK(world.notices->count("order_changed") == events);
  const auto edits = world.book().edits().of(world.book().number_of("q0"));
  CHECK(edits.count == 4);
  CHECK(edits.last.back().price == units(42'000));
  AND_THEN("terms that nobody here has asked for still do") {
    world.peer_says(venues::order_updated{world.at(43'000, 1)});
    CHECK(world.book().doubt_count() == 1);
  }
}

SCENARIO("a lost order is placed again with the terms of the edit that waits for it") {
  quoting_world world;
  world.quote(0);
  world.link().peer_closes(net::close_cause::reset);
  world.world.pass(1s);
  const auto edited = world.edit(40'000);
  world.go_live();
  auto gone = world.at(50'000, base::to_unix_ms(world.world.now().wall), 0, order_state::cancelled);
  gone.cancel_reason = "cancel_on_disconnect";
  world.peer_says(venues::orders_listed{world.request("order o0"), {gone}});
  REQUIRE(world.machine().placed.size() == 1);
  CHECK(world.machine().placed.back().price == units(40'000));
  world.labels.push_back(world.machine().placed.back().label);
  world.peer_says(venues::order_accepted{world.request("place"), world.at(40'000, 2, 1), {}});
  CHECK(edited->value().outcome == outcome::done);
  CHECK(world.machine().edited.empty());
}

SCENARIO("an edit for which the exchange cancels the order is answered so, with an alarm") {
  quoting_world world;
  world.quote(0);
  const auto edited = world.edit(70'000);
  auto gone = world.at(50'000, 2, 0, order_state::cancelled);
  gone.cancel_reason = "edit_post_only_reject";
  WHEN("it says so in its answer") {
    world.peer_says(venues::order_accepted{world.request("edit"), gone, {}});
  }
  WHEN("it answers with an error, and says so in its stream") {
    world.peer_says(venues::request_failed{world.request("edit"), 11054, venues::disposition::reprice,
                                           "post_only_reject", false, refusal_reason::would_cross});
    CHECK_FALSE(edited->has_value());
    world.peer_says(venues::order_updated{gone});
    CHECK(edited->value().code == 11054);
  }
  CHECK(edited->value().outcome == outcome::refused);
  CHECK(edited->value().reason == refusal_reason::cancelled);
  CHECK(edited->value().sent == was_sent::yes);
  CHECK(world.notices->count("order_alarm") == 0);
}

SCENARIO("more cancels than the budget allows are all taken, and leave as it comes back") {
  quoting_world world;
  for (int each = 0; each < 20; ++each)
    world.quote(each);
  world.spend_all();
  std::vector<std::shared_ptr<std::optional<session::order_outcome>>> answers;
  for (const auto& label : world.labels)
    answers.push_back(world.ask_gate(session::cancel_order{label}));
  for (std::size_t each = 0; each < 20; ++each) {
    world.world.pass(251ms);
    world.peer_says(venues::order_accepted{
        world.request("cancel o" + std::to_string(each)), world.at(50'000, 2, each, order_state::cancelled), {}});
    CHECK(answers[each]->value().outcome != outcome::refused);
  }
  CHECK(world.book().live().empty());
  CHECK(world.ask_gate(session::cancel_order{"q0"})->value().outcome == outcome::done); // once more
}

SCENARIO("only so many wait for a cancel to leave: the others hear at once that it holds") {
  quoting_world world;
  world.quote(0);
  world.spend_all();
  for (std::size_t each = 0; each < session::gate::cancel_queue::waiters_max; ++each)
    world.ask_gate(session::cancel_order{"q0"});
  CHECK(world.ask_gate(session::cancel_order{"q0"})->value().outcome == outcome::in_doubt);
  world.world.pass(260ms);
  CHECK(world.sent("cancel o0") == 1);
}

SCENARIO("the cancel of a filled order says why it is refused") {
  quoting_world world;
  world.quote(0);
  auto filled = world.at(50'000, 2, 0, order_state::filled);
  filled.filled = filled.amount;
  world.peer_says(venues::order_updated{filled});
  CHECK(world.ask_gate(session::cancel_order{"q0"})->value().reason == refusal_reason::filled);
  CHECK(world.edit(40'000)->value().reason == refusal_reason::filled);
}

SCENARIO("a cancel of many takes the matching orders, also those that have not left") {
  quoting_world world;
  world.quote(0);
  world.quote(1, venues::side::sell);
  world.quote(2);
  world.spend_all();
  const auto waiting = world.ask_gate(test::wanted());
  world.cancel_all({{}, venues::side::buy}, false);
  CHECK(waiting->value().reason == refusal_reason::cancelled);
  world.world.pass(2s);
  CHECK(world.sent("cancel o0") + world.sent("cancel o2") == 2);
  CHECK(world.sent("cancel o1") == 0);
}

SCENARIO("the exchange's mass cancel is used only on an account that is ours alone, for all of it") {
  for (const bool is_ours : {false, true})
    for (const bool is_account_wide : {false, true}) {
      quoting_world world{is_ours ? owned_alone() : quoting_world::standard()};
      world.quote(0);
      world.quote(1);
      world.cancel_all({}, is_account_wide);
      CHECK(world.sent("cancel_all") == (is_ours && is_account_wide ? 1 : 0));
      CHECK(world.sent("cancel o") == (is_ours && is_account_wide ? 0 : 2));
    }
}

SCENARIO("what a mass cancel has not been seen to end is cancelled by itself") {
  quoting_world world{owned_alone()};
  world.quote(0);
  world.quote(1);
  world.cancel_all({}, true);
  world.peer_says(venues::all_cancelled{world.request("cancel_all"), 2});
  world.peer_says(venues::order_updated{world.at(50'000, 2, 0, order_state::cancelled)});
  world.world.pass(501ms);
  CHECK(world.sent("cancel o0") == 0);
  CHECK(world.sent("cancel o1") == 1);
}

SCENARIO("no order leaves while a mass cancel has no answer, and the board shows it") {
  quoting_world world{owned_alone()};
  world.quote(0);
  world.quote(1);
  world.cancel_all({}, true);
  for (std::size_t each = 0; each < 2; ++each)
    world.peer_says(venues::order_updated{world.at(50'000, 2, each, order_state::cancelled)});
  world.ask_gate(test::wanted());
  CHECK(world.record->is_waiting(session::mass_cancel_name));
  CHECK(world.machine().placed.size() == 2);
  world.peer_says(venues::all_cancelled{world.request("cancel_all"), 0});
  CHECK_FALSE(world.record->is_waiting(session::mass_cancel_name));
  CHECK(world.machine().placed.size() == 3);
}

SCENARIO("an edit to less than is filled is refused here, and leaves the order editable") {
  quoting_world world;
  world.quote(0);
  world.fill(units(6));
  CHECK(world.ask_gate(session::edit_order{"q0", units(6), std::nullopt})->value().reason ==
        refusal_reason::bad_amount);
  world.edit(40'000);
  CHECK(world.machine().edited.size() == 1);
}

SCENARIO("an order that its fills have completed is not edited, although its last report is still to come") {
  quoting_world world;
  world.quote(0);
  world.fill(test::wanted().amount);
  world.ask_gate(session::edit_order{"q0", test::wanted().amount + units(10), std::nullopt});
  CHECK(world.machine().edited.empty());
}

SCENARIO("an edit that a fill has overtaken leaves the order editable as soon as it was looked up") {
  quoting_world world;
  world.quote(0);
  world.edit(40'000);
  world.peer_says(venues::request_failed{world.request("edit"), 11008, venues::disposition::gone, "already_filled"});
  world.peer_says(venues::orders_listed{world.request("order o0"), {world.at(50'000, 1)}});
  world.edit(41'000);
  CHECK(world.machine().edited.size() == 2);
}

SCENARIO("a lost order that the exchange does not take for now keeps the terms of its newest edit") {
  quoting_world world;
  world.quote(0);
  auto gone = world.at(50'000, base::to_unix_ms(world.world.now().wall), 0, order_state::cancelled);
  gone.cancel_reason = "cancel_on_disconnect";
  world.peer_says(venues::order_updated{gone});
  world.peer_says(venues::request_failed{world.request("place"), 10041, venues::disposition::retry, "settlement"});
  const auto edited = world.ask_gate(session::edit_order{"q0", std::nullopt, units(40'000), 10ms});
  world.world.pass(11ms);
  CHECK(edited->value().outcome == outcome::in_doubt);
  world.world.pass(1s);
  CHECK(world.machine().placed.back().price == units(40'000));
}

SCENARIO("average price and time of creation are those of the whole order") {
  orders::intent whole;
  whole.attempts.resize(2);
  whole.attempts[0].report.created_ms = 1'000;
  whole.attempts[1].report.created_ms = 9'000;
  whole.attempts[1].traded = units(20);
  whole.filled = units(30);
  whole.fills = {{"t1", "o1", 1, units(60'000), units(10), {}, {}}, {"t2", "o2", 2, units(57'000), units(20), {}, {}}};
  whole.totals = orders::totals_of(whole.fills);
  auto told = whole.attempts[1].report;
  told.average_price = units(57'000);
  session::speak_of_whole(told, whole);
  CHECK(told.average_price == units(58'000));
  CHECK(told.created_ms == 1'000);
}

SCENARIO("the history of edits is bounded") {
  orders::edit_history history;
  for (std::uint64_t order = 1; order <= orders::edit_history::orders_max + 1; ++order)
    for (std::int64_t edit = 1; edit <= 7; ++edit)
      history.add(order, {edit, {}, {}});
  CHECK(history.of(1).count == 0);
  CHECK(history.of(2).count == 7);
  CHECK(history.of(2).last.size() == orders::edit_history::edits_max);
  CHECK(history.of(2).last.front().at_ms == 3);
}

TEST_CASE("an edit in doubt may explain a late report only if that is dated within the doubt") {
  orders::attempt known;
  known.report.label = "quote";
  known.report.price = units(100);
  known.standing = orders::standing::in_doubt;
  known.edit = orders::pending_edit{units(1), units(101), 4'000};
  known.clear_from_ms = 5'000;
  auto news = known.report;
  news.updated_ms = 5'000;
  session::gate::edit_echoes echoes;
  CHECK_FALSE(echoes.is_during_last_edit(news));
  echoes.note_edit(&known);
  CHECK(echoes.is_during_last_edit(news));
  news.updated_ms = 5'001;
  CHECK_FALSE(echoes.is_during_last_edit(news));
  news.updated_ms = 5'000;
  news.price = units(101); // so it has not crossed
  CHECK_FALSE(echoes.is_during_last_edit(news));
}
