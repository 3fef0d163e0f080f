#include "actors/orders/written.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("what the log cannot apply is set aside with an alarm on every node, and orders can still be cancelled") {
  pool_rig rig;
  rig.join({"a1", "b1", "c1"});
  rig.pass(1s);
  rig.write("q-1", pool_rig::order("x"));
  const auto owner = rig.row("q-1").node;
  const auto epoch = rig.row("q-1").epoch;
  std::optional<batch> entry;
  bool ends_epoch = false;
  GIVEN("an entry that cannot be read") {
    entry = batch{.is_unreadable = true};
  }
  GIVEN("a record that cannot be read, and an order after it") {
    entry = rig.next_of(owner, command::record{"q-1", epoch, 2, "?"});
    entry->commands.emplace_back(rig.record_of("q-1", pool_rig::order("y")));
    ends_epoch = true;
  }
  GIVEN("an order whose number fits into no label") {
    rig.write("q-1", orders::command::started{std::numeric_limits<std::int64_t>::max()});
    entry = rig.next_of(owner, rig.record_of("q-1", pool_rig::order("y")));
    ends_epoch = true;
  }
  GIVEN("a rule that cannot be read") {
    entry = rig.next_of(owner, command::rule{1, "?"});
  }
  GIVEN("parts on a connection that does not exist") {
    entry = rig.next_of(owner, command::split{"q", "big", {}, {{"q-9", whole(1)}}});
  }
  auto twin = pool_state::recall(rig.state.checkpoint()).value();
  twin.apply(*entry);
  const auto news = rig.state.apply(*entry);
  CHECK(std::ranges::count(news.events, happened::record_set_aside, &observe::event::kind) == 1);
  CHECK(news.kept.empty());
  CHECK((twin.checkpoint() == rig.state.checkpoint()));
  CHECK(rig.state.live_orders() == 1);
  CHECK((rig.row("q-1").epoch != epoch) == ends_epoch);
  rig.say("a1", command::cancel_matching{{}, {{"q-1", 1}}});
  CHECK_FALSE(rig.state.order("q", "x").value().is_wanted);
}

SCENARIO("a pool that no node could run is set aside") {
  pool_rig rig;
  command::define pool{rig.spec, 1'000};
  GIVEN("labels that are too short") {
    pool.pool.label_bytes_max = 8;
  }
  GIVEN("four billion connections") {
    pool.pool.count = 4'000'000'000;
  }
  GIVEN("no rate limit") {
    pool.pool.limits.matching.per_second = 0;
  }
  GIVEN("a time before 1970") {
    pool.at_ms = -1;
  }
  rig.decree(pool);
  CHECK(rig.told(happened::record_set_aside) == 1);
  CHECK(rig.state.tables().pools.empty());
}

SCENARIO("an order that was found at the exchange is not placed again under a number that fits into no label") {
  pool_rig rig;
  rig.join({"a1", "b1", "c1"});
  rig.pass(1s);
  venues::order_report found;
  found.label = rig.state.ledger("q-1")->book().labels().write({5, 1, 0, 1}); // of an earlier ledger
  found.order_id = "1";
  found.state = venues::order_state::cancelled;
  found.cancel_reason = "cancel_on_disconnect";
  rig.write("q-1", orders::command::reported{found});
  const auto number = rig.state.ledger("q-1")->find(found.label).value().number;
  CHECK(rig.write("q-1", orders::command::place_again{number}).kept.at(0).refused == found.label);
  rig.write("q-1", orders::command::named{number, "x", pool_rig::order("x").terms});
  rig.write("q-1", orders::command::place_again{number});
  CHECK(rig.told(happened::record_set_aside) == 1);
}

} // namespace cafnode::pool
