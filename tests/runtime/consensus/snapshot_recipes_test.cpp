// What has gone wrong with snapshots and rosters in other implementations; in brackets, where.
#include "tests/runtime/consensus/hand_group.hpp"

#include <doctest/doctest.h>

using namespace cafnode::consensus;

SCENARIO("a snapshot of an earlier term is answered with nothing about the log [libraft]") {
  refutes("stale_snapshot_acknowledged", [] {
    hand_group g;
    g.give({3, 1, 5, stale{}});
    expect(is_a<stale>(g.give({2, 1, 2, install{{}, {{2, 9}, g[1].log().members()}}}).at(0)));
  });
}

SCENARIO("a snapshot from before the commit is not installed [ScyllaDB]") {
  refutes("old_snapshot_installed", [] {
    hand_group g;
    g.give({2, 1, 2, entries_after({1, 1}, 4, {2, 2, 2})});
    g.give({2, 1, 2, install{{}, {{2, 2}, g[1].log().members()}}});
    expect(g[1].log().commit() == 4);
  });
}

SCENARIO("a snapshot has the term of its last entry [ScyllaDB]") {
  refutes("snapshot_of_latest_term", [] {
    hand_group g;
    expect(g.elect(1, false));
    expect(g[1].log().take_snapshot().at == position{1, 1});
  });
}

SCENARIO("and the roster as of that entry [ScyllaDB, dragonboat, openraft, NuRaft]") {
  refutes("snapshot_of_latest_roster", [] {
    hand_group g;
    expect(g.elect(1) && g.change(1, 3, suffrage::learner) == hindrance::none);
    expect(g[1].log().take_snapshot().members.voters() == 3);
  });
}

SCENARIO("a snapshot takes a conflicting tail away, and leaves a matching one [ScyllaDB, etcd]") {
  refutes("matching_tail_dropped", [] {
    hand_group g;
    for (const member_id each : {1U, 2U}) {
      g.give({3, each, 2, entries_after({1, 1}, 1, {2, 2, 2})});
      g.give({3, each, 3, install{{}, {{1 + each, 3}, g[each].log().members()}}});
      g.restart(each);
    }
    expect(g[1].log().last() == position{2, 4} && g[2].log().last() == position{3, 3});
  });
}

SCENARIO("the end of one snapshot does not finish another [ScyllaDB]") {
  refutes("snapshots_mixed", [] {
    hand_group g;
    g.give({2, 1, 2, install{{}, {{2, 5}, {}, 2, 0, {{"a", "1", 3}}}}});
    const auto said = g.answer<install_answer>({3, 1, 3, install{{}, {{3, 9}, {}, 2, 1, {{"b", "2", 8}}}}}).value();
    expect(said.stage == install_stage::piece_missed && said.has == 0);
  });
}

SCENARIO("the store's own snapshot, made while one arrives, moves nothing back [hashicorp, NuRaft]") {
  hand_group g;
  g.give({2, 1, 2, install{{}, {{2, 5}, {}, 2, 0, {{"a", "1", 3}}}}});
  kept_state compacted;
  g.of(1).disk.write([&compacted](std::string_view item) { compacted.recall(item); });
  g.of(1).disk = compacted;
  g.give({2, 1, 2, install{{}, {{2, 5}, {}, 2, 1, {{"b", "2", 4}}}}});
  g.restart(1);
  CHECK(g[1].log().commit() == 5);
  CHECK(g[1].log().values().size() == 2);
}

SCENARIO("the applied index is written down with its state [etcd, rqlite]") {
  refutes("index_apart_from_state", [] {
    hand_group g;
    expect(g.elect(1));
    g.write(1, "a");
    g.run(5ms);
    kept_state compacted;
    g.of(2).disk.write([&compacted](std::string_view item) { compacted.recall(item); });
    g.of(2).disk = compacted;
    g.restart(2);
    g.run(20ms);
    expect(g[2].log().values().size() == 1);
  });
}

SCENARIO("the roster is not changed before a commit of the own term [the thesis, braft]") {
  refutes("change_before_own_commit", [] {
    hand_group g{4};
    expect(g.elect(1, false));
    g.give({2, 1, 2, append_ok{{}, 1, 1}});
    expect(g.change(1, 4, suffrage::learner) != hindrance::none);
  });
}

SCENARIO("nor before its last change is committed [Redpanda]") {
  refutes("changes_overlap", [] {
    hand_group g{3, 2};
    expect(g.elect(1) && g.change(1, 4, suffrage::voter) == hindrance::none);
    expect(g.change(1, 5, suffrage::voter) == hindrance::changing);
  });
}

SCENARIO("a roster is in force from when it is appended [etcd]") {
  refutes("roster_when_applied", [] {
    hand_group g{3, 1};
    expect(g.elect(1) && g.change(1, 4, suffrage::voter) == hindrance::none);
    g.only({1, 2});
    g.run(20ms);
    expect(g[1].log().is_changing());
  });
}

SCENARIO("who has not heard of its promotion votes [etcd, raft-rs]") {
  refutes("learners_refuse", [] {
    hand_group g{2, 1};
    expect(g.elect(1) && g.change(1, 3, suffrage::voter) == hindrance::none);
    g.only({1, 2});
    g.run(20ms);
    g.only({2, 3});
    expect(g.elect(2));
  });
}

SCENARIO("who alone has the entry that takes its vote brings it through [openraft, ScyllaDB]") {
  refutes("demoted_never_stands", [] {
    hand_group g{2};
    expect(g.elect(1) && g.change(1, 2, suffrage::learner) == hindrance::none);
    g.of(1).disk_hangs = true;
    g.run(5ms);
    g.restart(1);
    g.run(2s);
    expect(g.acts(1));
  });
}

SCENARIO("a roster goes with its entry [NuRaft, ScyllaDB]") {
  refutes("cut_roster_stays", [] {
    hand_group g;
    expect(g.elect(1) && g.change(1, 3, suffrage::learner) == hindrance::none);
    g.only({2, 3});
    expect(g.elect(2));
    g.passes = {};
    g.run(50ms);
    expect(g[1].log().members().voters() == 3);
  });
}

SCENARIO("no change is made that would leave no master") {
  hand_group g{3, 1};
  REQUIRE(g.elect(1));
  g.only({1, 2});
  g.run(1s);
  CHECK(g.change(1, 2, suffrage::learner) == hindrance::no_quorum);
  CHECK(g.change(1, 1, suffrage::learner) == hindrance::bad_roster);
  CHECK(g.change(1, 4, suffrage::voter) == hindrance::lags);
  CHECK(g[1].change(g[1].log().members().without(2).without(3), g.now) == hindrance::bad_roster);
}

SCENARIO("a snapshot goes on where it was after a silence [braft]") {
  hand_group g{3, 0, {.batch_bytes = 1, .window = 1, .kept_bytes = 1'000}};
  g.only({1, 2});
  REQUIRE(g.elect(1));
  for (int each = 0; each < 20; ++each)
    g.write(1, std::to_string(each), 1'000);
  int passing = 0;
  g.passes = [&passing](const message& each) { return each.to != 3 || passing-- > 0; };
  for (int spell = 0; spell < 8; ++spell, passing = 6)
    g.run(2s);
  CHECK(g[3].log().values().size() == 20);
}
