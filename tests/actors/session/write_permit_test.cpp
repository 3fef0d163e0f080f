#include "actors/session/exchange_client.hpp"
#include "runtime/process/process_base.hpp"
#include "runtime/process/tell.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <caf/actor_cast.hpp>
#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

void fence(const caf::actor& who) {
  dynamic_cast<process::process_base&>(*caf::actor_cast<caf::abstract_actor*>(who)).fence();
}

class idle_successor final : public process::process_base {
public:
  explicit idle_successor(caf::actor_config& config) : process_base{config, "successor"} {}

private:
  caf::behavior behave() override {
    return {[](session::cancels_written) {}};
  }
};

} // namespace

SCENARIO("a client that is fenced in the middle of its work writes nothing more, not even what it had begun") {
  test::session_world world;
  world.go_live();
  const auto client = world.process("exchange_client");
  // The link goes with its client: what it took is counted outside.
  const auto& written = world.record->counters.frames_out;
  const auto before = written.load();
  world.machine().before_send = [&] { fence(client); };
  GIVEN("that it was answering a heartbeat by way of its manager") {
    world.link().peer_sends("test_request");
    world.world.run();
    CHECK(written == before);
  }
  GIVEN("that it was sending an order") {
    session::place_order order;
    order.instrument = "BTC-PERPETUAL";
    const auto answer = world.ask_gate(order);
    REQUIRE(world.dials() == 1); // the same link: the replacement comes after a wait
    CHECK(written == before);
  }
}

SCENARIO("a client that was given up leaves the board and its place to its successor") {
  test::session_world world;
  world.go_live();
  // One that never ends by itself stands for a handler that hangs: it ends when the test lets go of it.
  const auto late = world.world.spawn<session::exchange_client>(world.context);
  const auto successor = world.process("exchange_client");
  world.world.run();
  world.context->client = successor;
  const auto phase = world.phase();
  process::kill(late);
  world.world.run();
  CHECK(world.context->client == successor);
  CHECK(world.phase() == phase);
}

SCENARIO("a gate that was given up leaves the ledger's changes to its successor") {
  test::session_world world;
  world.go_live();
  const auto label = test::rest_one(world);
  const auto gate = world.context->gate;
  auto& kept = *world.context->orders;
  const auto is_left_after_a_turn = [&](std::string note) {
    kept.apply(orders::command::unwanted{kept.book().number_of(label), std::move(note)});
    process::tell_anonymous(gate, session::cancels_written{});
    world.world.run();
    return !kept.take_touched().empty();
  };
  CHECK(!is_left_after_a_turn("first"));
  world.context->gate = world.world.spawn<idle_successor>();
  CHECK(is_left_after_a_turn("second"));
  process::kill(std::exchange(world.context->gate, gate));
}

SCENARIO("an order is written under the lease under which it was decided, or not at all") {
  test::session_world world;
  const auto cell = std::make_shared<base::lease_cell>(world.world.home().timers());
  world.context->outside.master = {cell, 100ms};
  process::kill(world.process("exchange_client")); // the next one knows of it
  world.world.pass(2s);
  world.go_live();
  cell->hold({7, cell->now() + 50ms});
  auto order = test::wanted();
  order.id = "mine";
  const auto label = test::rest_one(world, order);
  CHECK(world.machine().placed.back().valid_until_ms ==
        world.context->exchange.ms(world.world.home().timers().now()) + 150);
  const auto& written = world.record->counters.frames_out;
  const auto before = written.load();
  WHEN("the lease has run out") {
    world.world.pass(50ms);
    CHECK(world.ask_gate(test::wanted())->value().text.starts_with("this node is not master"));
    CHECK(written == before);
    THEN("what a loss takes waits, and is not called over") {
      auto lost = test::report(label, venues::order_state::cancelled);
      lost.cancel_reason = "cancel_on_disconnect";
      lost.updated_ms = base::to_unix_ms(world.world.home().timers().now().wall);
      world.peer_says(venues::order_updated{lost});
      CHECK(world.ask_gate(order)->value().outcome == session::outcome::in_doubt);
      CHECK(world.machine().placed.size() == 1);
    }
    THEN("what it has placed can still be cancelled") {
      world.ask_gate(session::cancel_order{label});
      CHECK(written == before + 1);
    }
  }
  WHEN("it is another one by the time that the frame is ready") {
    world.machine().before_send = [&] { cell->hold({9, cell->now() + 50ms}); };
    world.ask_gate(test::wanted());
    CHECK(written == before);
  }
}
