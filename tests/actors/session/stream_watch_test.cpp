#include "actors/session/stream_watch.hpp"
#include "runtime/process/control.hpp"
#include "tests/actors/session/session_world.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;
using session::phase;
using venues::order_state;

SCENARIO("a stream is muted when something became known otherwise and it has told nothing of anything since") {
  session::stream_watch watch;
  const base::time_point now{};
  CHECK_FALSE(watch.take_muted(now));
  watch.learned_otherwise("alpha.1", now);
  CHECK_FALSE(watch.take_muted(now + 1999ms));
  WHEN("it speaks after all") {
    watch.heard();
    CHECK_FALSE(watch.take_muted(now + 1min));
  }
  WHEN("it does not") {
    watch.learned_otherwise("alpha.2", now + 1s);
    CHECK(watch.take_muted(now + 2s) == "alpha.1");
    CHECK_FALSE(watch.take_muted(now + 1min));
  }
}

namespace {

/// A live connection with one order, and the looks of its gate.
struct watched : test::session_world {
  watched() {
    go_live({order()});
    peer_says(venues::positions_listed{request("positions"), {}}); // of the rollback check
    peer_says(venues::fills_listed{request("trades  "), {}});
    REQUIRE(phase() == phase::live);
  }

  /// It was changed so many times.
  [[nodiscard]] venues::order_report order(std::int64_t changes = 0) const {
    venues::order_report said;
    said.label = earlier_label();
    said.order_id = "o1";
    said.state = order_state::open;
    said.amount = base::numeric::whole(10);
    said.price = base::numeric::whole(100 + changes);
    said.updated_ms = 1 + changes;
    return said;
  }

  [[nodiscard]] bool looks_within(base::duration span) {
    const auto before = request("open_orders");
    for (base::duration passed{}; passed < span && request("open_orders") == before; passed += 100ms)
      world.pass(100ms);
    return request("open_orders") != before;
  }

  void look(const venues::order_report& listed) {
    REQUIRE(looks_within(6s));
    peer_says(venues::orders_listed{request("open_orders"), {listed}});
  }

  [[nodiscard]] std::size_t told() const { return notices->count(session::fact::private_stream_silent::kind); }
};

} // namespace

SCENARIO("the open orders are compared with what is known every five seconds, as long as there are any") {
  watched it;
  GIVEN("a list that agrees") {
    for (int i = 0; i < 3; ++i)
      it.look(it.order());
    CHECK(it.told() == 0);
    CHECK(it.phase() == phase::live);
  }
  GIVEN("an order that is over") {
    auto gone = it.order();
    gone.state = order_state::cancelled;
    it.peer_says(venues::order_updated{gone});
    CHECK_FALSE(it.looks_within(20s));
  }
  GIVEN("an account whose budget is gone, it waits until half of it is back") {
    it.look(it.order());
    it.context->spending.drain(it.world.now().steady);
    CHECK_FALSE(it.looks_within(1s));
    CHECK(it.looks_within(10s));
  }
}

SCENARIO("a private stream that is muted alone is noticed, and costs the connection only if it stays so") {
  watched it;
  it.look(it.order(5));
  CHECK(it.known(it.earlier_label())->report.price == it.order(5).price);
  CHECK(it.told() == 0);
  it.world.pass(5s);
  CHECK(it.told() == 1);
  CHECK(it.notices->latest(session::fact::private_stream_silent::kind, "again") == "false");
  REQUIRE(it.phase() == phase::reconciling);
  it.answer_reconciliation({it.order(5)});
  REQUIRE(it.phase() == phase::live);
  CHECK(it.dials() == 1);
  GIVEN("it goes on like that") {
    it.look(it.order(7));
    it.world.pass(5s);
    CHECK(it.notices->latest(session::fact::private_stream_silent::kind, "again") == "true");
    CHECK(it.record->view().closed.cause == "private stream silent");
  }
  GIVEN("the stream speaks again, and falls silent again, it is asked as the first time") {
    it.peer_says(venues::order_updated{it.order(7)});
    it.look(it.order(9));
    it.world.pass(5s);
    CHECK(it.told() == 2);
    CHECK(it.phase() == phase::reconciling);
    CHECK(it.dials() == 1);
  }
}
