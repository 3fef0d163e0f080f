#include "tests/actors/pool/pool_rig.hpp"
#include "trading/cancel_all_tally.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

/// A pool with the order "x" on q-1, and a request to cancel all.
struct tally_rig : pool_rig {
  tally_rig() {
    join({"a1", "b1", "c1"});
    pass(1s);
    write("q-1", order("x"));
  }

  trading::cancel_all_report read(bool has_master = true) {
    pool_picture picture;
    picture.state = pool_state::recall(state.checkpoint()).value();
    picture.has_caught_up = true;
    picture.lease_until = has_master ? now + 1s : now;
    tally.read_log(picture, now);
    return tally.report();
  }

  trading::cancel_all_tally tally{{}};
};

} // namespace

SCENARIO("a cancel of all is durable only when the log has no matching order that is still wanted") {
  tally_rig rig;
  rig.tally.committed();
  CHECK_FALSE(rig.read().is_durable);
  CHECK(rig.tally.uncovered() == std::vector<std::string>{"q-1"});
  rig.write("q-1", orders::command::unwanted{1, {}});
  CHECK(rig.read().is_durable);
  CHECK(rig.read().named.at(0).name == "x");
  CHECK_FALSE(rig.tally.is_final());
  rig.write("q-1", orders::command::unsent{rig.state.order("q", "x")->latest().report.label});
  CHECK(rig.read().is_complete());
  CHECK(rig.read().matched == 1);
}

SCENARIO("orders that are placed after the owner has cancelled its own are not meant") {
  tally_rig rig;
  rig.tally.heard(rig.row("q-1").node, {{{"q-1", true, true}}}, true);
  rig.tally.committed();
  CHECK(rig.read().is_complete());
}

SCENARIO("a node is asked again until neither it nor the log has an order left there") {
  tally_rig rig;
  const auto owner = rig.row("q-1").node;
  const auto* other = owner == "a1" ? "b1" : "a1";
  rig.write("q-1", orders::command::unwanted{1, {}});
  CHECK_FALSE(rig.tally.has_finished(other));
  rig.tally.heard(other, {}, true);
  rig.tally.heard(owner, {{{"q-1", true, true}}}, true);
  rig.tally.committed();
  rig.read();
  CHECK(rig.tally.has_finished(other));
  CHECK_FALSE(rig.tally.has_finished(owner));
  rig.read(false); // without a master, any node may be the one that cancels
  CHECK_FALSE(rig.tally.has_finished(other));
}

SCENARIO("a connection that has not been live yet may have orders that nobody knows") {
  trading::cancel_all_tally tally{{}};
  tally.heard("a1", {{{"alpha", false, true, 0, 0, {}, true}}}, true);
  CHECK(tally.is_final());
  CHECK_FALSE(tally.report().is_complete());
}

SCENARIO("a node that has just started waits for the log, and promises nothing") {
  trading::cancel_all_tally tally{{}};
  pool_picture picture;
  picture.offered = {"q"};
  tally.read_log(picture, base::time_point{1h});
  CHECK_FALSE(tally.is_final());
  CHECK(tally.report().warnings.at(0).starts_with("this node has not caught up"));
}

SCENARIO("a node without the log takes a holder's word only for a connection outside the pools") {
  for (const bool is_pooled : {true, false}) {
    trading::cancel_all_tally tally{{"", "q-1"}};
    tally.heard("b1", {{{"q-1", is_pooled, !is_pooled, 1}}, true}, true);
    pool_picture picture;
    picture.offered = {"q"};
    tally.read_log(picture, base::time_point{1h});
    CHECK(tally.report().is_durable == !is_pooled);
  }
}

SCENARIO("a report says which nodes were not reached, and that there is no master") {
  tally_rig rig;
  rig.tally.heard(rig.row("q-1").node, {{{"q-1", true, false, 1, 0}}}, true);
  rig.tally.missed("z1", "cannot be reached");
  const auto report = rig.read(false);
  CHECK(report.left == 0); // its owner knows better than the log
  CHECK_FALSE(report.is_durable);
  REQUIRE(report.warnings.size() == 2);
  CHECK(report.warnings.front().starts_with("z1 cannot be reached"));
}

SCENARIO("a report says when no node that answers can send a pool's cancels") {
  tally_rig rig;
  const auto says_so = [&rig](bool has_master) {
    return std::ranges::any_of(rig.read(has_master).warnings, [](const std::string& each) {
      return each.starts_with("no node that answers has a connection of the pool q");
    });
  };
  rig.tally.missed(rig.row("q-1").node, "cannot be reached");
  CHECK(says_so(false));
  CHECK_FALSE(says_so(true)); // it will move the connection
  rig.tally.heard(rig.row("q-2").node, {{{"q-2", true}}}, true);
  CHECK_FALSE(says_so(false));
}

} // namespace cafnode::pool
