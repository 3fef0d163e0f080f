#include "actors/orders/instrument_book.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/messages.hpp"
#include "runtime/process/tell.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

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

namespace {

/// One that rests is cancelled with its connection, which is there again by then. The exchange says so.
void lose_one(test::session_world& world, numeric filled = {}, const session::place_order& order = wanted()) {
  auto gone = report(rest_one(world, order), order_state::cancelled);
  gone.cancel_reason = "cancel_on_disconnect";
  gone.updated_ms = world.book().live().begin()->second.latest().planned_ms;
  gone.filled = filled;
  world.link().peer_closes(net::close_cause::reset);
  world.world.pass(1s);
  world.go_live();
  world.peer_says(venues::orders_listed{world.request("order o1"), {gone}});
}

/// For so long the exchange takes no order. How often it was asked to.
std::size_t tries_in(test::session_world& world, std::chrono::milliseconds span) {
  std::size_t tries = 0;
  for (auto passed = 0ms; passed < span; passed += 50ms) {
    if (world.machine().placed.size() > tries) {
      tries = world.machine().placed.size();
      world.peer_says(venues::request_failed{world.request("place"), 10041, disposition::retry, "settlement"});
    }
    world.world.pass(50ms);
  }
  return tries;
}

} // namespace

SCENARIO("what an earlier run asked of an order holds for its edits, too") {
  test::session_world world;
  auto found = report(world.earlier_label(), order_state::open, "o9");
  found.post_only = found.reduce_only = true;
  world.go_live({found});
  world.peer_says(venues::positions_listed{world.request("positions"), {}}); // of the rollback check
  world.peer_says(venues::fills_listed{world.request("trades  "), {}});
  world.ask_gate(session::edit_order{"o9", numeric::whole(20), wanted().price});
  REQUIRE(world.machine().edited.size() == 1);
  CHECK(world.machine().edited[0].post_only);
  CHECK(world.machine().edited[0].reduce_only);
}

SCENARIO("under a value limit, a lost order waits for the instrument list and is then checked") {
  test::session_world world;
  world.go_live();
  auto gone = report(rest_one(world), order_state::cancelled);
  gone.cancel_reason = "cancel_on_disconnect";
  gone.updated_ms = world.book().live().begin()->second.latest().planned_ms;
  const auto instruments = world.context->outside.instruments = std::make_shared<orders::instrument_book>();
  risk::rule_book rules;
  const auto scope = risk::pool_scope(world.context->config.name);
  rules.apply(risk::command::set_limits{scope, {}, {.value = numeric::whole(15)}}, "n");
  world.context->outside.risk = std::make_shared<risk::risk_board>();
  world.context->outside.risk->publish(rules);
  world.link().peer_closes(net::close_cause::reset);
  world.world.pass(1s);
  world.go_live();
  world.peer_says(venues::orders_listed{world.request("order o1"), {gone}});
  world.world.pass(3s);
  REQUIRE(world.machine().placed.empty());
  REQUIRE(world.book().live().size() == 1);
  std::vector<venues::instrument_rules> listed(1);
  listed[0].name = "BTC-PERPETUAL";
  listed[0].is_inverse = true;
  std::size_t placed = 0;
  WHEN("it is within the limit") {
    listed[0].unit_size = numeric::whole(1);
    placed = 1;
  }
  WHEN("its contracts are worth more") {
    listed[0].unit_size = numeric::whole(2);
  }
  instruments->has_read(1, std::move(listed), true, world.world.now().steady);
  world.world.pass(1s);
  CHECK(world.machine().placed.size() == placed);
  CHECK(world.book().live().size() == placed);
}

SCENARIO("an order that was cancelled with its connection is placed again once, for what is left of it") {
  test::session_world world;
  world.go_live();
  const auto filled = numeric::whole(4);
  lose_one(world, filled);
  const auto label = world.book().live().begin()->second.latest().report.label;
  venues::fill_report fill;
  fill.trade_id = "t1";
  fill.order_id = "o1";
  fill.amount = filled;
  world.peer_says(venues::fills_listed{world.request("fills o1"), {fill}});
  REQUIRE(world.phase() == phase::live);
  REQUIRE(world.machine().placed.size() == 1);
  CHECK(world.machine().placed[0].amount == numeric::whole(6));
  CHECK(world.machine().placed[0].post_only);
  const auto again = world.machine().placed[0].label;
  CHECK(again != label);
  world.peer_says(venues::order_accepted{world.request("place"), report(again, order_state::open, "o2"), {}});
  world.world.pass(3s);
  CHECK(world.machine().placed.size() == 1);
  AND_WHEN("its user cancels it by the label that is known to them") {
    world.ask_gate(session::cancel_order{label});
    CHECK(world.request("cancel o2") != 0);
  }
  AND_WHEN("its user wants no more of it in all than the first one had") {
    const auto answer = world.ask_gate(session::edit_order{label, filled, wanted().price});
    REQUIRE(answer->has_value());
    CHECK((*answer)->text == "4 of it are filled already, which leaves nothing to change: cancel it instead");
    CHECK(world.machine().edited.empty());
  }
}

SCENARIO("the same id is the same order, with other contents it is refused") {
  test::session_world world;
  world.go_live();
  auto order = wanted();
  order.id = "hedge-7";
  const auto first = world.ask_gate(order);
  const auto second = world.ask_gate(order);
  REQUIRE(second->has_value());
  CHECK((*second)->outcome == outcome::in_doubt);
  CHECK(world.machine().placed.size() == 1);
  world.peer_says(
      venues::order_accepted{world.request("place"), report(world.machine().placed[0].label, order_state::open), {}});
  CHECK((*first)->id == "hedge-7");
  const auto third = world.ask_gate(order);
  CHECK((*third)->outcome == outcome::done);
  CHECK((*third)->order.order_id == "o1");
  order.amount = order.amount + order.amount;
  const auto other = world.ask_gate(order);
  CHECK((*other)->outcome == outcome::refused);
  CHECK((*other)->text.find("another order") != std::string::npos);
  CHECK(world.machine().placed.size() == 1);
}

SCENARIO("whoever asks again for an order whose rest was refused after a loss hears what it was, and of the refusal") {
  test::session_world world;
  world.go_live();
  auto order = wanted();
  order.id = "hedge-7";
  lose_one(world, {}, order);
  REQUIRE(world.machine().placed.size() == 1);
  world.peer_says(venues::request_failed{world.request("place"), 10009, disposition::reject, "not_enough_funds"});
  const auto again = world.ask_gate(order);
  REQUIRE(again->has_value());
  CHECK((*again)->outcome == outcome::done);
  CHECK((*again)->order.state == order_state::cancelled);
  CHECK((*again)->text.ends_with("and the exchange refused that: not_enough_funds"));
  CHECK(world.machine().placed.size() == 1);
}

SCENARIO("an order that was lost too long ago is not placed again, and its user is told") {
  test::session_world world;
  world.go_live();
  rest_one(world);
  world.link().peer_closes(net::close_cause::reset);
  world.world.pass(46min);
  world.go_live();
  auto gone = report(world.book().live().begin()->second.latest().report.label, order_state::cancelled);
  gone.cancel_reason = "cancel_on_disconnect";
  world.peer_says(venues::orders_listed{world.request("order o1"), {gone}});
  world.world.pass(3s);
  CHECK(world.machine().placed.empty());
  CHECK(world.book().live().empty());
  CHECK(world.notices->count(session::fact::order_alarm::kind) == 1);
}

SCENARIO("an order that the exchange does not take for now is tried again with growing pauses, and not for ever") {
  test::session_world world;
  world.go_live();
  WHEN("that takes a while") {
    lose_one(world);
    const auto tries = tries_in(world, 20s);
    CHECK(tries > 3);
    CHECK(tries < 15);
    CHECK(world.book().live().size() == 1);
  }
  WHEN("that takes longer than anybody wants the order back") {
    world.context->config.gate.restore_within = 5s;
    lose_one(world);
    static_cast<void>(tries_in(world, 20s));
    CHECK(world.book().live().empty());
    CHECK(world.notices->count(session::fact::order_alarm::kind) == 1);
  }
}
