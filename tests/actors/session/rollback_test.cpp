// A connection whose state may be an old copy.
#include "actors/orders/rollback.hpp"
#include "actors/session/asked_again.hpp"
#include "tests/actors/session/order_steps.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;
using namespace test;

namespace {

/// Its journal has one order that a loss took, and it has asked the exchange for the closed orders.
struct restarted : session_world {
  explicit restarted(session::session_config config = standard()) : session_world{std::move(config)} {
    context->orders->apply(orders::command::place{"a", session::terms_of(wanted()), now_ms(), 0});
    context->orders->apply(orders::command::reported{lost(1, 1), 0});
    go_live();
  }

  [[nodiscard]] std::int64_t now_ms() { return base::to_unix_ms(world.now().wall); }

  [[nodiscard]] std::size_t alarms() const { return notices->count(session::fact::order_alarm::kind); }

  [[nodiscard]] order_report lost(std::uint64_t intent, std::uint32_t attempt) {
    const auto label = book().labels().write({book().birth_ms(), intent, 0, attempt});
    auto gone = report(label, order_state::cancelled, "o-" + label);
    gone.instrument = wanted().instrument;
    gone.cancel_reason = "cancel_on_disconnect";
    gone.updated_ms = now_ms();
    return gone;
  }

  void list_closed(const std::vector<order_report>& closed) {
    peer_says(venues::orders_listed{request("closed"), closed});
  }

  void list_no_trades() {
    peer_says(venues::fills_listed{request("trades"), {}});
    peer_says(venues::positions_listed{request("positions"), {}});
  }
};

} // namespace

SCENARIO("a lost order waits for the rollback check after a start, and not after a reconnect") {
  restarted one;
  CHECK(one.phase() == session::phase::reconciling);
  one.list_closed({one.lost(1, 1)});
  CHECK(one.machine().placed.size() == 1);
  CHECK(one.alarms() == 0);
  one.link().peer_closes(net::close_cause::reset);
  one.world.pass(1s);
  one.go_live();
  CHECK(one.request("closed") == 0);
}

SCENARIO("after a rollback a lost order is given up, and new orders get numbers beyond those that were seen") {
  restarted one;
  GIVEN("a later attempt") {
    one.list_closed({one.lost(1, 2)});
  }
  GIVEN("a higher number") {
    one.list_closed({one.lost(7, 1), one.lost(3 * orders::numbers_after_rollback, 1)});
    CHECK(one.book().last_number() > 3 * orders::numbers_after_rollback);
  }
  CHECK(one.alarms() > 0);
  CHECK(one.phase() == session::phase::reconciling);
  one.list_no_trades();
  REQUIRE(one.phase() == session::phase::live);
  CHECK(one.machine().placed.empty());
  CHECK(one.book().live().empty());
  CHECK(one.book().number_of(rest_one(one)) > orders::numbers_after_rollback);
}

SCENARIO("where orders leave before they are written, an unknown one gives no other up") {
  auto config = session_world::standard();
  config.gate.waits_for_disk = false;
  restarted one{config};
  one.list_closed({one.lost(2, 1)});
  one.list_no_trades();
  CHECK(one.machine().placed.size() == 1);
}

SCENARIO("a rollback check that the exchange refuses for good is an alarm, and the connection goes live") {
  restarted one;
  one.peer_says(venues::request_failed{one.request("closed"), -32602, venues::disposition::our_bug, "Invalid params"});
  CHECK(one.alarms() == 1);
  CHECK(one.phase() == session::phase::live);
}

SCENARIO("a rollback check whose connection breaks is asked again on the next one") {
  restarted one;
  one.link().peer_closes(net::close_cause::reset);
  one.world.pass(1s);
  one.go_live();
  CHECK(one.phase() == session::phase::reconciling);
  CHECK(one.request("closed") != 0);
}
