#include "actors/orders/rollback.hpp"
#include "actors/orders/rollback_check.hpp"
#include "runtime/consensus/log/restore_leap.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

void start_with_order(pool_rig& rig) {
  rig.join({"a1"});
  rig.pass(1s);
  rig.write("q-1", rig.order("x"));
}

} // namespace

SCENARIO("after a restore a pool's orders stay wanted, unless it covers them") {
  for (const auto cover : {conf::pool_cover::none, conf::pool_cover::each_fill}) {
    pool_rig rig;
    rig.spec.rules.cover = cover;
    start_with_order(rig);
    auto first = rig.next_of("a1", command::sign{});
    first.revision = consensus::restore_leap;
    CHECK(rig.state.apply(first).events.at(0).kind == happened::orders_given_up);
    const auto order = rig.state.order("q", "x").value();
    CHECK(order.is_wanted == (cover == conf::pool_cover::none));
    CHECK(rig.row("q-1").given_up >= order.number);
    CHECK(rig.state.ledger("q-1")->book().last_number() >= rig.row("q-1").given_up);
  }
}

SCENARIO("after a rollback, a connection has time to wait for the longest query lag before it is moved") {
  pool_rig rig;
  rig.spec.count = 1;
  rig.starts = false;
  rig.join({"a1", "b1"});
  rig.pass(3s);
  const auto epoch = rig.row("q-1").epoch;
  rig.write("q-1", orders::command::unwanted{77, std::string{orders::rollback_note}});
  rig.pass(35s);
  CHECK(rig.row("q-1").epoch == epoch);
  rig.pass(5s);
  CHECK(rig.row("q-1").epoch > epoch);
}

SCENARIO("a connection that waits for its marker is not moved until its owner has given that up") {
  pool_rig rig;
  rig.spec.count = 1;
  rig.starts = false;
  rig.join({"a1", "b1"});
  rig.pass(3s);
  const auto epoch = rig.row("q-1").epoch;
  rig.write("q-1", orders::command::unwanted{77, std::string{orders::rollback_note}});
  command::connection_report waits{"q-1", epoch};
  waits.trouble = orders::marker_wait_cause;
  rig.say(rig.row("q-1").node, waits);
  rig.pass(155s);
  CHECK(rig.row("q-1").epoch == epoch);
  rig.pass(10s);
  CHECK(rig.row("q-1").epoch > epoch);
}

SCENARIO("a rollback that one connection reports holds for all, and nothing from before is covered") {
  pool_rig rig;
  rig.spec.rules.cover = conf::pool_cover::each_fill;
  start_with_order(rig);
  rig.fill("q-1", "x", 10);
  rig.write("q-2", orders::command::unwanted{77, std::string{orders::rollback_note}});
  rig.fill("q-1", "x", 10);
  CHECK(rig.row("q-2").given_up == 77);
  CHECK(rig.told(happened::orders_given_up) == 1);
  REQUIRE(rig.state.tables().covers.size() == 1);
  CHECK_FALSE(rig.state.tables().covers.begin()->second.is_wanted);
}

SCENARIO("a log that is recovered or put back halts all trading") {
  for (const bool is_recovered : {true, false}) {
    pool_rig rig;
    start_with_order(rig);
    auto first = rig.next_of("a1", command::sign{});
    first.revision = 2 * consensus::revision_leap;
    if (is_recovered)
      static_cast<void>(rig.state.apply(first));
    else
      rig.write("q-1", orders::command::unwanted{77, std::string{orders::rollback_note}});
    CHECK(rig.state.tables().rules.unconfirmed_past() != nullptr);
  }
}

} // namespace cafnode::pool
