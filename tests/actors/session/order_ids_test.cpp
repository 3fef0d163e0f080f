#include "actors/orders/order_names.hpp"
#include "tests/actors/session/order_steps.hpp"

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

session::place_order order_called(const std::string& id) {
  auto order = test::wanted();
  order.id = id;
  return order;
}

/// Rests an order that the exchange calls `exchange_id`, and gives its label.
std::string rest_as(test::session_world& world, const std::string& id, const std::string& exchange_id) {
  const auto answer = world.ask_gate(order_called(id));
  auto label = world.machine().placed.back().label;
  world.peer_says(
      venues::order_accepted{world.request("place"), test::report(label, venues::order_state::open, exchange_id), {}});
  REQUIRE(answer->has_value());
  REQUIRE((*answer)->outcome == session::outcome::done);
  return label;
}

} // namespace

SCENARIO("an ID of any form is placed once, and IDs that differ in case are two orders") {
  test::session_world world;
  world.go_live();
  std::size_t count = 0;
  for (const std::string id : {"HEDGE-7", "hedge-7", "1001", "01001", "550E8400-E29B-41D4-A716-446655440000"}) {
    const auto label = rest_as(world, id, "ETH-" + std::to_string(++count));
    const auto again = world.ask_gate(order_called(id));
    REQUIRE(again->has_value());
    CHECK((*again)->order.label == label);
    CHECK(world.machine().placed.size() == count);
  }
}

SCENARIO("the exchange's ID of an open order is rejected as the ID of a new one") {
  test::session_world world;
  world.go_live();
  rest_as(world, "first", "1001");
  const auto answer = world.ask_gate(order_called("1001"));
  REQUIRE(answer->has_value());
  CHECK((*answer)->reason == session::refusal_reason::id_taken);
  CHECK(world.machine().placed.size() == 1);
}

SCENARIO("when the exchange later gives out a user's ID, the user means one order by it and the exchange the other") {
  test::session_world world;
  world.go_live();
  const auto users = rest_as(world, "1001", "7");
  const auto exchanges = rest_as(world, "other", "1001");
  const auto& book = world.context->orders->book();
  CHECK(book.number_of("1001") == book.number_of(users));
  CHECK(orders::number_at_exchange(book, "1001") == book.number_of(exchanges));
  CHECK(orders::number_at_exchange(book, "other") == 0); // somebody else's label
  CHECK(orders::number_at_exchange(book, users) == book.number_of(users));
}

SCENARIO("a cancel takes back the order that waits under this ID, not the one that the exchange calls so") {
  test::session_world world;
  world.go_live();
  const auto first = world.ask_gate(order_called("first"));
  const auto label = world.machine().placed.back().label;
  world.context->outside.budget->drain(world.world.now().steady);
  const auto waiting = world.ask_gate(order_called("1001"));
  world.peer_says(
      venues::order_accepted{world.request("place"), test::report(label, venues::order_state::open, "1001"), {}});
  session::cancel_order cancel;
  cancel.name = "1001";
  const auto cancelled = world.ask_gate(cancel);
  REQUIRE(waiting->has_value());
  CHECK((*waiting)->reason == session::refusal_reason::cancelled);
  world.world.pass(2s);
  CHECK(world.machine().placed.size() == 1);
  CHECK(world.context->orders->find("first")->is_wanted);
}
