#include "actors/orders/instrument_book.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/process/tell.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

#include <set>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

/// Asks for an order and gives its label; the exchange has not answered.
std::string ask_for_one(test::session_world& world) {
  session::place_order wanted;
  wanted.instrument = "BTC-PERPETUAL";
  wanted.amount = base::numeric::whole(10);
  wanted.price = base::numeric::whole(50'000);
  world.ask_gate(wanted);
  return world.machine().placed.back().label;
}

void lose_answer(test::session_world& world) {
  world.peer_says(venues::request_failed{world.request("place"), 0, venues::disposition::unknown, "no answer in time"});
}

/// For half a minute the exchange refuses each question that begins with one of these words, and lists no open order
/// where that is not one of them.
void refuse(test::session_world& world, const std::vector<std::string>& words, venues::disposition how) {
  std::set<venues::request_id> answered;
  for (int second = 0; second < 30; ++second) {
    world.world.pass(1s);
    for (const auto& word : words)
      if (const auto asked = world.request(word); asked != 0 && answered.insert(asked).second)
        world.peer_says(venues::request_failed{asked, -32602, how, "Invalid params"});
    if (const auto asked = world.request("open_orders"); asked != 0 && answered.insert(asked).second)
      world.peer_says(venues::orders_listed{asked, {}});
  }
}

} // namespace

SCENARIO("an order in doubt counts against a position limit for as long as the exchange says nothing") {
  test::session_world world;
  world.go_live();
  risk::rule_book rules;
  const auto scope = risk::pool_scope(world.context->config.name);
  rules.apply(risk::command::set_limits{scope, test::wanted().instrument, {.position = base::numeric::whole(15)}}, "n");
  world.context->outside.risk = std::make_shared<risk::risk_board>();
  world.context->outside.risk->publish(rules);
  const auto label = ask_for_one(world);
  lose_answer(world);
  world.world.pass(8s);
  REQUIRE(world.known(label)->standing == orders::standing::in_doubt);
  CHECK(world.ask_gate(test::wanted())->value().reason == session::refusal_reason::limit_position);
  CHECK(world.machine().placed.size() == 1);
}

SCENARIO("an order in doubt that can be asked about soon does not wait for one that cannot") {
  test::session_world world;
  world.go_live();
  GIVEN("one that may still be on its way: it is asked about again once it cannot be any more") {
    const auto first = ask_for_one(world);
    lose_answer(world);
    world.world.pass(1s);
    world.peer_says(venues::orders_listed{world.request("label " + first), {}});
    REQUIRE(world.book().doubt_count() == 1);
    WHEN("the answer to another is lost") {
      const auto second = ask_for_one(world);
      lose_answer(world);
      world.world.pass(1s);
      THEN("that one is asked about at once") {
        CHECK(world.request("label " + second) != 0);
      }
    }
  }
}

SCENARIO("an order whose answer is lost is in no doubt when the stream has told of it") {
  test::session_world world;
  world.go_live();
  const auto label = ask_for_one(world);
  venues::order_report report;
  report.label = label;
  report.order_id = "o1";
  report.state = venues::order_state::open;
  report.updated_ms = 1;
  world.peer_says(venues::order_updated{report});
  lose_answer(world);
  CHECK(world.book().doubt_count() == 0);
  CHECK(world.book().open_count() == 1);
}

SCENARIO("questions that the exchange refuses prove no order absent") {
  test::session_world world;
  world.context->outside.instruments = std::make_shared<orders::instrument_book>();
  world.go_live();
  ask_for_one(world);
  lose_answer(world);
  GIVEN("that it does not take the questions as they are") {
    refuse(world, {"label", "open_orders", "trades"}, venues::disposition::our_bug);
    THEN("the order stays in doubt, and is not placed again") {
      CHECK(world.book().doubt_count() == 1);
      CHECK(world.machine().placed.size() == 1);
    }
  }
  GIVEN("that it answers as if each had asked for one order") {
    refuse(world, {"label", "open_orders", "trades"}, venues::disposition::gone);
    CHECK(world.book().doubt_count() == 1);
    CHECK(world.machine().placed.size() == 1);
  }
  GIVEN("that it has no such instrument, and lists the open orders") {
    world.context->outside.instruments->has_read(1, {}, true, world.world.now().steady);
    refuse(world, {"label", "trades", "closed"}, venues::disposition::reject);
    THEN("the order never came to be, and is tried once more") {
      CHECK(world.machine().placed.size() == 2);
    }
  }
}

SCENARIO("an order that is asked for again is answered with how it stands, whatever stands against new ones") {
  test::session_world world;
  world.go_live();
  auto order = test::wanted();
  order.id = "hedge-7";
  const auto label = test::rest_one(world, order);
  GIVEN("a connection that finds out what became of its orders") {
    process::kill(world.process("order_gate"));
    world.world.pass(1s);
    REQUIRE(world.phase() == session::phase::reconciling);
    const auto again = world.ask_gate(order);
    REQUIRE(again->has_value());
    CHECK((*again)->outcome == session::outcome::in_doubt);
    CHECK((*again)->order.label == label);
    THEN("another order is still refused") {
      order.id = "hedge-8";
      const auto other = world.ask_gate(order);
      REQUIRE(other->has_value());
      CHECK((*other)->outcome == session::outcome::refused);
    }
  }
  GIVEN("an account whose budget is spent") {
    while (world.context->spending.take_order(world.world.now().steady)) {
    }
    const auto again = world.ask_gate(order);
    REQUIRE(again->has_value());
    CHECK((*again)->outcome == session::outcome::done);
    CHECK((*again)->order.label == label);
  }
}
