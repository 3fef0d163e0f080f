// What has gone wrong with leases and transfers in other implementations; in brackets, where.
#include "tests/runtime/consensus/hand_group.hpp"

#include <doctest/doctest.h>

using namespace cafnode::consensus;

SCENARIO("an order to stand that comes late meets no lease [raft-rs, etcd]") {
  refutes("abdication_undone", [] {
    hand_group g;
    expect(g.elect(1) && g[1].transfer(2, candidacy::ordered, g.now) == hindrance::none);
    g.passes = [](const message& each) { return !is_a<timeout_now>(each); };
    g.run(100ms);
    g.of(2).outbox = g.give(g.last_stopped<timeout_now>(2));
    g.only({2, 3});
    g.run(5ms);
    expect(g.acts(2));
  });
}

SCENARIO("and is void once its term is over") {
  refutes("late_order_obeyed", [] {
    hand_group g;
    g.give({3, 1, 5, stale{}});
    expect(g.answer<timeout_refused>({2, 1, 4, timeout_now{{1, 1}}}).has_value());
  });
}

SCENARIO("the lease ends before the order leaves [openraft]") {
  refutes("lease_outlives_transfer", [] {
    hand_group g;
    expect(g.elect(1) && g[1].transfer(2, candidacy::ordered, g.now) == hindrance::none);
    g.passes = [&g](const message& each) {
      expect(!is_a<timeout_now>(each) || !g.acts(1));
      return true;
    };
    g.run(5ms);
    expect(g.acts(2));
  });
}

SCENARIO("nothing is written meanwhile [hashicorp, Redpanda]") {
  refutes("writes_during_transfer", [] {
    hand_group g;
    expect(g.elect(1) && g[1].transfer(2, candidacy::ordered, g.now) == hindrance::none);
    expect(g[1].propose({2, "a"}, g.now) == hindrance::handing_over);
  });
}

SCENARIO("an heir that never answers costs no lease, and little time [Redpanda, openraft, hashicorp]") {
  refutes("transfer_without_end", [] {
    hand_group g;
    expect(g.elect(1) && g[1].transfer(2, candidacy::ordered, g.now) == hindrance::none);
    g.only({1, 3});
    for (int each = 0; each < 70; ++each, g.run(5ms))
      expect(g.acts(1));
    g.write(1, "a");
  });
}

SCENARIO("an heir is elected by those who still hear the leader [RedisRaft, dragonboat, braft]") {
  refutes("heir_asks_first", [] {
    hand_group g{5};
    expect(g.elect(1) && g[1].transfer(2, candidacy::ordered, g.now) == hindrance::none);
    g.run(5ms);
    expect(g.acts(2));
  });
}

SCENARIO("a learner is no heir [openraft, hashicorp, libraft]") {
  refutes("learner_is_heir", [] {
    hand_group g{3, 1};
    expect(g.answer<timeout_refused>({1, 4, 1, timeout_now{{1, 1}}}).has_value());
    expect(g.elect(1) && g[1].transfer(4, candidacy::ordered, g.now) == hindrance::no_voter);
  });
}

SCENARIO("an answer that was long on its way gives no lease [jraft, etcd]") {
  refutes("lease_from_receipt", [] {
    hand_group g;
    expect(g.elect(1));
    g.passes = [](const message& each) { return each.to != 1; };
    g.run(10ms);
    const auto late = g.last_stopped<append_ok>(1);
    g.run(60ms);
    g.give(late);
    expect(!g.acts(1));
  });
}

SCENARIO("a voter tells of the lease that it granted before its restart [CockroachDB]") {
  refutes("restart_forgets_lease", [] {
    hand_group g;
    g.give({2, 1, 2, entries_after({1, 1}, 1)});
    g.restart(1);
    expect(duration{g.answer<vote_granted>({3, 1, 3, vote_ask{{3}, {1, 1}}}).value().lease_left_ns} >= 50ms);
  });
}

SCENARIO("with a margin for both clocks") {
  refutes("clocks_trusted", [] {
    hand_group g;
    g.give({2, 1, 2, entries_after({1, 1}, 1)});
    expect(duration{g.answer<vote_granted>({3, 1, 3, vote_ask{{3}, {1, 1}}}).value().lease_left_ns} >= 50'500us);
  });
}

SCENARIO("no vote is withheld: who is elected waits for the longest lease of its voters") {
  refutes("voters_leases_ignored", [] {
    hand_group g;
    g[1].see(3, {true, 1s}, g.now);
    expect(g.elect(1));
    g.only({2, 3});
    expect(g.elect(2, false) && g.acts(1));
    expect(g.elect(2));
  });
}

SCENARIO("heartbeats alone do not keep a lease: disks have to work [LeaseGuard]") {
  hand_group g;
  REQUIRE(g.elect(1));
  g.of(2).disk_hangs = g.of(3).disk_hangs = true;
  g.run(2s);
  CHECK(g.acts(1));
  g.run(1s);
  CHECK_FALSE(g.acts(1));
}

SCENARIO("a far follower is asked for as much more lease as a burst may hold its heartbeats up") {
  hand_group g;
  g[1].see(3, {true, 80ms}, g.now);
  REQUIRE(g.elect(1));
  g.only({});
  for (int each = 0; each < 10; ++each)
    g.write(1, "a", 30'000);
  g.run(20ms);
  const auto asked_of = [&g](member_id id) {
    return duration{std::get<append>(g.last_stopped<append>(id).body).sent.lease_ns};
  };
  CHECK(asked_of(2) == 50ms);
  CHECK(asked_of(3) > 440ms);
}
