#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/session/order_owner.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;
using session::order_owner;

SCENARIO("another client id never judges the orders of the one that placed them") {
  order_owner owner;
  CHECK_FALSE(owner.take("first", 0, 1));
  CHECK_FALSE(owner.take("first", 3, 1));
  const auto why = owner.take("second", 1, 1);
  REQUIRE(why);
  CHECK(why->find("1 order open or in doubt") != std::string::npos);
  CHECK(owner.take("second", 1, 1)); // it is no less another one when it asks again
  CHECK_FALSE(owner.take("first", 1, 1));
  WHEN("there are none left") {
    CHECK_FALSE(owner.take("second", 0, 1));
    CHECK(owner.take("first", 2, 1));
  }
}

SCENARIO("it is known over restarts which orders were sent under another client id") {
  const auto records = std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>());
  const auto ledger = records->open("deribit/alpha", {"alpha", "desk", 64, "._-", 1000});
  const auto is_elsewhere = [&](std::int64_t sent_ms) {
    orders::attempt sent;
    sent.planned_ms = sent_ms;
    return session::was_under_another_id(sent, *ledger);
  };
  const auto log_in = [&](const std::string& client_id, std::int64_t at_ms) {
    CHECK_FALSE(session::kept_owner(records, "deribit/alpha").take(client_id, 1, at_ms));
  };
  log_in("first", 1000);
  log_in("first", 3000);
  CHECK_FALSE(is_elsewhere(500));
  CHECK_FALSE(is_elsewhere(2000));
  log_in("second", 4000);
  log_in("second", 5000);
  CHECK(is_elsewhere(2000));
  CHECK_FALSE(is_elsewhere(4500));
}

SCENARIO("an order that was sent under another client id is not placed again because the new one does not find it") {
  test::session_world world;
  world.go_live();
  world.ask_gate(test::wanted());
  world.peer_says(venues::request_failed{world.request("place"), 0, venues::disposition::unknown, "no answer in time"});
  world.world.pass(1s);
  const auto log_in = [&, records = world.context->orders->records().shared_from_this()](const std::string& client_id) {
    const auto now_ms = base::to_unix_ms(world.world.now().wall);
    CHECK_FALSE(session::kept_owner(records, world.context->orders->name()).take(client_id, 0, now_ms));
  };
  log_in("first");
  log_in("second");
  world.peer_says(venues::orders_listed{world.request("label"), {}});
  world.world.pass(7s);
  world.peer_says(venues::orders_listed{world.request("label"), {}});
  world.world.pass(1s);
  world.peer_says(venues::orders_listed{world.request("open_orders"), {}});
  world.world.pass(1s);
  REQUIRE(world.request("trades") != 0);
  world.peer_says(venues::fills_listed{world.request("trades"), {}});
  world.show_later_order();
  CHECK(world.book().doubt_count() == 0);
  CHECK(world.machine().placed.size() == 1);
  CHECK(world.notices->count(session::fact::order_alarm::kind) == 1);
}
