#include "runtime/consensus/group/log_alarms.hpp"
#include "tests/runtime/consensus/quiet_group.hpp"

#include <doctest/doctest.h>

using namespace cafnode::consensus;
using namespace cafnode::chaos;
using namespace std::chrono_literals;

namespace {

/// For each member, the voters that it shows as lagging: "c c c" when all three name c.
std::string lagging_by_all(const quiet_group& group) {
  std::string shown;
  for (std::size_t each = 0; each < group.size(); ++each) {
    shown += each == 0 ? "" : " ";
    for (const auto& seat : group.member(each)->status().seats)
      shown += seat.is_lagging ? seat.sits.node : "";
  }
  return shown;
}

} // namespace

SCENARIO("a voter that is heard and gets no entries is shown as lagging by all, until it has caught up") {
  quiet_group group;
  group.way(0, 2).is_cut = true; // its heartbeats still pass
  group.rewire();
  group.run_for(4s);
  CHECK(lagging_by_all(group) == "  ");
  group.run_for(5s);
  REQUIRE(group.master() == 0);
  CHECK(lagging_by_all(group) == "c c c");
  CHECK(group.member(1)->status().trouble.starts_with("a voter lags"));

  log_alarms alarms;
  const auto raised = alarms.changes(group.member(1)->status());
  REQUIRE(raised.size() == 1);
  CHECK((raised[0].what == log_alarm::kind::voter_lags && raised[0].is_raised && raised[0].node == "c"));
  CHECK(alarms.changes(group.member(1)->status()).empty());

  group.way(0, 2).is_cut = false;
  group.rewire();
  group.run_for(3s);
  CHECK(lagging_by_all(group) == "  ");
  CHECK(group.member(1)->status().trouble == "");
  const auto ended = alarms.changes(group.member(1)->status());
  REQUIRE(ended.size() == 1);
  CHECK_FALSE(ended[0].is_raised);
}

SCENARIO("a voter whose disk hangs lags") {
  quiet_group group;
  group.machine(1).disk_hangs_until = group.now() + 20s;
  group.run_for(10s);
  CHECK(group.member(0)->status().find("b")->is_lagging);
  CHECK(group.member(2)->status().find("b")->is_lagging);
}

SCENARIO("nobody lags for being away, for having just come back, or for a cut between two followers") {
  quiet_group group;
  WHEN("a voter is away") {
    group.isolate(2);
    group.run_for(10s);
    CHECK(lagging_by_all(group) == "  ");
    group.isolate(2, false);
  }
  WHEN("the followers do not reach each other") {
    group.way(1, 2).is_cut = group.way(2, 1).is_cut = true;
    group.rewire();
  }
  for (int step = 0; step < 200; ++step) {
    group.run_for(50ms);
    REQUIRE(lagging_by_all(group) == "  ");
  }
}
