#include "actors/session/messages.hpp"
#include "runtime/process/tell.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

#include <array>

using namespace cafnode;
using namespace std::chrono_literals;
using base::numeric;
using session::outcome;
using session::phase;
using test::report;
using test::rest_one;
using test::wanted;
using venues::disposition;
using venues::order_report;
using venues::order_state;

SCENARIO("an order goes out with a label and a fence of its own, and is done by the exchange's word") {
  test::session_world world;
  world.go_live();
  const auto answer = world.ask_gate(wanted());
  REQUIRE(world.machine().placed.size() == 1);
  const auto& sent = world.machine().placed.front();
  CHECK(sent.label.starts_with("alpha."));
  CHECK(sent.valid_until_ms == base::to_unix_ms(world.world.now().wall) + 5000);
  CHECK(sent.post_only);
  CHECK_FALSE(answer->has_value());
  world.peer_says(venues::order_accepted{world.request("place"), report(sent.label, order_state::open), {}});
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::done);
  CHECK((*answer)->order.order_id == "o1");
  CHECK(world.record->counters.orders_open == 1);
}

SCENARIO("nothing is sent before the connection is live") {
  test::session_world world;
  const auto answer = world.ask_gate(wanted());
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::refused);
  CHECK((*answer)->text.find("not live") != std::string::npos);
  CHECK(world.link().sent.empty());
}

SCENARIO("a refusal of the exchange reaches the one who asked, and leaves nothing behind") {
  test::session_world world;
  world.go_live();
  const auto answer = world.ask_gate(wanted());
  world.peer_says(venues::request_failed{world.request("place"), 10009, disposition::reject, "not_enough_funds"});
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::refused);
  CHECK((*answer)->code == 10009);
  CHECK(world.book().live().size() == 0);
}

SCENARIO("an order that filled while its answer was lost is done by what the stream has told") {
  test::session_world world;
  world.go_live();
  const auto answer = world.ask_gate(wanted());
  const auto label = world.machine().placed.front().label;
  world.peer_says(venues::order_updated{report(label, order_state::filled)});
  world.peer_says(venues::request_failed{world.request("place"), 0, disposition::unknown, "no answer in time"});
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::done);
  CHECK((*answer)->order.label == label);
  CHECK((*answer)->order.state == order_state::filled);
}

SCENARIO("no answer is not a rejection: the order is in doubt until the exchange is asked") {
  test::session_world world;
  world.go_live();
  const auto answer = world.ask_gate(wanted());
  const auto label = world.machine().placed.front().label;
  world.peer_says(venues::request_failed{world.request("place"), 0, disposition::unknown, "no answer in time"});
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::in_doubt);
  CHECK(world.record->counters.orders_in_doubt == 1);
  world.world.pass(1s);
  REQUIRE(world.request("label " + label) != 0);
  GIVEN("that it had been placed") {
    world.peer_says(venues::orders_listed{world.request("label"), {report(label, order_state::open)}});
    CHECK(world.record->counters.orders_in_doubt == 0);
    CHECK(world.record->counters.orders_open == 1);
  }
  GIVEN("that nobody knows it yet") {
    world.peer_says(venues::orders_listed{world.request("label"), {}});
    THEN("it stays in doubt until its fence and the margin have passed, and the lists have passed it") {
      CHECK(world.record->counters.orders_in_doubt == 1);
      world.world.pass(7s);
      world.peer_says(venues::orders_listed{world.request("label"), {}});
      CHECK(world.record->counters.orders_in_doubt == 1);
      world.world.pass(1s);
      world.peer_says(venues::orders_listed{world.request("open_orders"), {}});
      CHECK(world.record->counters.orders_in_doubt == 1);
      world.world.pass(1s);
      REQUIRE(world.request("trades") != 0);
      world.peer_says(venues::fills_listed{world.request("trades"), {}});
      CHECK(world.record->counters.orders_in_doubt == 1);
      world.show_later_order();
      CHECK(world.record->counters.orders_in_doubt == 0);
      AND_THEN("it is placed again, since its user wants it") {
        REQUIRE(world.machine().placed.size() == 2);
        CHECK(world.machine().placed[1].label != label);
        CHECK(world.notices->count(session::fact::order_again::kind) == 1);
        CHECK(world.notices->count(session::fact::order_restored::kind) == 0);
        world.peer_says(venues::order_accepted{
            world.request("place"), report(world.machine().placed[1].label, order_state::open), {}});
        CHECK(world.notices->count(session::fact::order_restored::kind) == 1);
      }
    }
  }
}

SCENARIO(
    "a connection that is lost with an answer outstanding leaves the order in doubt, and the next one settles it") {
  test::session_world world;
  world.go_live();
  const auto answer = world.ask_gate(wanted());
  const auto label = world.machine().placed.front().label;
  world.link().peer_closes(net::close_cause::reset);
  world.world.run();
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::in_doubt);
  world.world.pass(1s);
  world.go_live({report(label, order_state::open)});
  CHECK(world.phase() == phase::live);
  CHECK(world.record->counters.orders_open == 1);
  CHECK(world.notices->latest(session::fact::reconciled::kind, "adopted") == "1");
}

SCENARIO("an order that the exchange cancelled while the connection was away is found out by its label") {
  test::session_world world;
  world.go_live();
  const auto label = rest_one(world);
  world.link().peer_closes(net::close_cause::reset);
  world.world.pass(1s);
  world.go_live();
  CHECK(world.phase() == phase::reconciling);
  auto gone = report(label, order_state::cancelled);
  gone.cancel_reason = "user_request";
  gone.filled = numeric::whole(3);
  world.peer_says(venues::orders_listed{world.request("order o1"), {gone}});
  CHECK(world.phase() == phase::reconciling);
  venues::fill_report fill;
  fill.trade_id = "t1";
  fill.label = label;
  fill.amount = gone.filled;
  world.peer_says(venues::fills_listed{world.request("fills o1"), {fill}, false});
  CHECK(world.phase() == phase::live);
  CHECK(world.book().live().size() == 0);
  CHECK(world.notices->count(session::fact::fill_seen::kind) == 1);
}

SCENARIO("a killed order gate loses no order: the next one asks about everything before the connection is live") {
  test::session_world world;
  world.go_live();
  const auto label = rest_one(world);
  const auto answer = world.ask_gate(wanted());
  process::kill(world.process("order_gate"));
  world.world.pass(1s);
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::in_doubt);
  CHECK(world.phase() == phase::reconciling);
  CHECK(world.book().doubt_count() == 2);
  world.answer_reconciliation({report(label, order_state::open)});
  CHECK(world.phase() == phase::reconciling);
  world.peer_says(venues::orders_listed{world.request("label"), {}});
  CHECK(world.phase() == phase::live);
  CHECK(world.book().doubt_count() == 1);
}

SCENARIO("news of an order may overtake the answer to its request") {
  test::session_world world;
  world.go_live();
  const auto answer = world.ask_gate(wanted());
  const auto label = world.machine().placed.front().label;
  world.peer_says(venues::order_updated{report(label, order_state::filled)});
  CHECK(world.book().open_count() == 0);
  world.peer_says(venues::order_accepted{world.request("place"), report(label, order_state::open), {}});
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::done);
  CHECK(world.book().live().size() == 0);
}

SCENARIO("an order is edited and cancelled by its label or its id") {
  test::session_world world;
  world.go_live();
  const auto label = rest_one(world);
  const auto edited = world.ask_gate(session::edit_order{label, numeric::whole(20), wanted().price});
  CHECK(world.link().sent.back().starts_with("edit o1"));
  world.peer_says(venues::order_accepted{world.request("edit"), report(label, order_state::open), {}});
  CHECK((*edited)->outcome == outcome::done);
  const auto cancelled = world.ask_gate(session::cancel_order{"o1"});
  world.peer_says(venues::order_accepted{world.request("cancel"), report(label, order_state::cancelled), {}});
  CHECK((*cancelled)->outcome == outcome::done);
  CHECK(world.book().live().size() == 0);
}

SCENARIO("an edit that meets the loss of its order does not call the order cancelled") {
  test::session_world world;
  world.go_live();
  const auto label = rest_one(world);
  const auto edited = world.ask_gate(session::edit_order{label, numeric::whole(20), wanted().price});
  auto lost = report(label, order_state::cancelled);
  lost.cancel_reason = "cancel_on_disconnect";
  lost.updated_ms = world.book().live().begin()->second.latest().planned_ms;
  world.peer_says(venues::order_updated{lost});
  world.peer_says(venues::request_failed{world.request("edit"), 11044, disposition::gone, "not_open_order"});
  REQUIRE(*edited);
  CHECK((*edited)->outcome == outcome::refused);
  CHECK((*edited)->reason == session::refusal_reason::order_in_doubt);
  CHECK(world.book().live().size() == 1);
}

SCENARIO("a cancel that lost the race does not end the order by itself: the exchange is asked") {
  test::session_world world;
  world.go_live();
  const auto label = rest_one(world);
  const auto cancelled = world.ask_gate(session::cancel_order{label});
  world.peer_says(venues::request_failed{world.request("cancel"), 11044, disposition::gone, "not_open_order"});
  CHECK((*cancelled)->outcome == outcome::in_doubt);
  CHECK(world.record->counters.orders_in_doubt == 1);
  world.world.pass(1s);
  world.peer_says(venues::orders_listed{world.request("order o1"), {report(label, order_state::filled)}});
  CHECK(world.book().live().size() == 0);
}

SCENARIO("a cancel that the exchange refuses for now holds, and is sent again") {
  test::session_world world;
  world.go_live();
  const auto label = rest_one(world);
  const auto cancelled = world.ask_gate(session::cancel_order{label});
  const auto first = world.request("cancel");
  world.peer_says(venues::request_failed{first, 10040, disposition::retry, "retry"});
  CHECK((*cancelled)->outcome == outcome::in_doubt);
  CHECK((*cancelled)->code == 10040);
  CHECK_FALSE(world.book().live().begin()->second.is_wanted);
  world.world.pass(1s);
  CHECK(world.request("cancel") != first);
}

SCENARIO("an order whose end was promised is not wanted again because an earlier cancel is refused") {
  test::session_world world;
  world.go_live();
  const auto label = rest_one(world);
  world.ask_gate(session::cancel_order{label});
  const auto first = world.request("cancel");
  auto lost = report(label, order_state::cancelled);
  lost.cancel_reason = "cancel_on_disconnect";
  world.peer_says(venues::order_updated{lost}); // so that nothing can be sent for the second one
  const auto promised = world.ask_gate(session::cancel_order{label});
  REQUIRE(*promised);
  world.peer_says(venues::request_failed{first, 10041, disposition::retry, "settlement_in_progress"});
  world.world.pass(1min);
  CHECK(world.machine().placed.size() == 1);
}

SCENARIO("an edit leaves alone what it does not speak of, as it is when it leaves") {
  test::session_world world;
  world.go_live();
  const auto label = rest_one(world);
  auto smaller = report(label, order_state::open);
  smaller.amount = numeric::whole(5);
  smaller.price = wanted().price;
  smaller.updated_ms = 2;
  world.ask_gate(session::edit_order{label, smaller.amount, std::nullopt});
  world.peer_says(venues::order_accepted{world.request("edit"), smaller, {}});
  const auto second = world.ask_gate(session::edit_order{label, std::nullopt, numeric::whole(49'000)});
  CHECK_MESSAGE(!*second, (*second ? (*second)->text : ""));
  REQUIRE(world.machine().edited.size() == 2);
  CHECK(world.machine().edited.back().amount == smaller.amount);
}

SCENARIO("the connection is not live before the exchange has listed the open orders") {
  test::session_world world;
  world.go_live();
  const auto label = rest_one(world);
  process::kill(world.process("order_gate"));
  world.world.pass(1s);
  REQUIRE(world.phase() == phase::reconciling);
  const auto lists = [&] { return world.request("open_orders"); };
  for (int attempt = 0; attempt < 8; ++attempt) {
    const auto asked = lists();
    world.peer_says(venues::request_failed{asked, 11051, disposition::pause, "system_maintenance"});
    CHECK(world.phase() == phase::reconciling);
    world.world.pass(11s);
    REQUIRE(lists() != asked);
  }
  CHECK(world.notices->count(session::fact::upkeep_failed::kind) == 8);
}

SCENARIO("an order that was accepted in words that cannot be read is in doubt, can be cancelled, and is asked about") {
  test::session_world world;
  world.go_live();
  const auto answer = world.ask_gate(wanted());
  const auto label = world.machine().placed.back().label;
  auto partly = report("", order_state::unknown);
  partly.lacks = venues::field_label | venues::field_state;
  world.peer_says(venues::order_accepted{world.request("place"), partly, {}});
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::in_doubt);
  CHECK((*answer)->order.order_id == "o1");
  CHECK((*answer)->order.label == label);
  CHECK(world.record->counters.orders_in_doubt == 1);
  WHEN("it is cancelled") {
    const auto cancelled = world.ask_gate(session::cancel_order{label});
    REQUIRE(world.request("cancel o1") != 0);
    world.peer_says(venues::order_accepted{world.request("cancel"), report(label, order_state::cancelled), {}});
    CHECK((*cancelled)->outcome == outcome::done);
    CHECK(world.book().live().size() == 0);
  }
  WHEN("the exchange is asked") {
    world.world.pass(1s);
    REQUIRE(world.request("order o1") != 0);
    THEN("an answer that cannot be read either leaves it in doubt") {
      world.peer_says(venues::orders_listed{world.request("order o1"), {}, 9'000'000'000'000, 1});
      CHECK(world.record->counters.orders_in_doubt == 1);
    }
    THEN("one that can ends the doubt") {
      world.peer_says(venues::orders_listed{world.request("order o1"), {report(label, order_state::open)}});
      CHECK(world.record->counters.orders_in_doubt == 0);
      CHECK(world.record->counters.orders_open == 1);
    }
  }
}

SCENARIO("orders that nobody can name are refused with a sentence") {
  test::session_world world;
  world.go_live();
  const auto answer = world.ask_gate(session::cancel_order{"nobody"});
  CHECK((*answer)->outcome == outcome::refused);
  CHECK((*answer)->text.find("nobody") != std::string::npos);
}

SCENARIO("what is known as open and is not listed any more is asked about, whatever the stream has told") {
  test::session_world world;
  world.go_live();
  const auto label = rest_one(world);
  world.world.pass(6s);
  world.peer_says(venues::orders_listed{world.request("open_orders"), {}});
  REQUIRE(world.request("order o1") != 0);
  CHECK(world.record->counters.orders_in_doubt == 1);
  world.peer_says(venues::orders_listed{world.request("order o1"), {report(label, order_state::cancelled)}});
  CHECK(world.book().live().empty());
  CHECK(world.phase() == phase::live);
}

SCENARIO("orders that an earlier run of the connection left at the exchange are known again") {
  test::session_world world;
  const auto label = world.earlier_label();
  world.go_live({report(label, order_state::open, "o9"), report("alpha.mm", order_state::open, "o10")});
  world.peer_says(venues::positions_listed{world.request("positions"), {}}); // of the rollback check
  world.peer_says(venues::fills_listed{world.request("trades  "), {}});
  CHECK(world.phase() == phase::live);
  CHECK(world.record->counters.orders_open == 1);
  CHECK(world.notices->latest(session::fact::order_alarm::kind, "order_id") == "o9");
  CHECK(world.notices->latest(session::fact::reconciled::kind, "foreign") == "1");
  CHECK(world.notices->latest(session::fact::reconciled::kind, "adopted") == "1");
  const auto cancelled = world.ask_gate(session::cancel_order{label});
  CHECK(world.link().sent.back().starts_with("cancel o9"));
}

SCENARIO("an order of an earlier run that reached the book after our list is known when the stream names it") {
  test::session_world world;
  world.go_live();
  const auto news = [&](std::string label) {
    world.peer_says(venues::order_updated{report(std::move(label), order_state::open, "o9")});
  };
  news("alphabet.1.1");
  news("alpha.mm");
  CHECK(world.record->counters.orders_open == 0);
  news(world.earlier_label());
  CHECK(world.record->counters.orders_open == 1);
  CHECK(world.notices->latest(session::fact::order_changed::kind, "label") == world.earlier_label());
  world.ask_gate(session::cancel_order{"o9"});
  CHECK(world.link().sent.back().starts_with("cancel o9"));
}

SCENARIO("an error behind the exchange's own report of an order does not end it") {
  test::session_world world;
  world.go_live();
  const auto answer = world.ask_gate(wanted());
  const auto label = world.machine().placed.back().label;
  world.peer_says(venues::order_updated{report(label, order_state::open, "o1")});
  world.peer_says(venues::request_failed{world.request("place"), 10009, disposition::reject, "not_enough_funds"});
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::in_doubt);
  CHECK((*answer)->order.label == label);
  CHECK(world.book().live().size() == 1);
  CHECK(world.book().doubt_count() == 1);
}

SCENARIO("a gate that ends tells what is known of an order whose answer it awaited, if the stream ended it, too") {
  test::session_world world;
  world.go_live();
  const auto answer = world.ask_gate(wanted());
  const auto label = world.machine().placed.back().label;
  auto filled = report(label, order_state::filled, "o1");
  filled.filled = filled.amount;
  world.peer_says(venues::order_updated{filled});
  process::kill(world.process("order_gate"));
  world.world.run();
  REQUIRE(answer->has_value());
  CHECK((*answer)->outcome == outcome::done);
  CHECK((*answer)->order.label == label);
  CHECK((*answer)->order.state == order_state::filled);
}
