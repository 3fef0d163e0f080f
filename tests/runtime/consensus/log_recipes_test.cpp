// What has gone wrong with entries and commits in other implementations; in brackets, where.
#include "tests/runtime/consensus/hand_group.hpp"

#include <doctest/doctest.h>

using namespace cafnode::consensus;

SCENARIO("an entry of an earlier term is not committed by its count [LogCabin, libraft, NATS]") {
  refutes("old_term_committed", [] {
    hand_group g;
    g.give({3, 1, 2, entries_after({1, 1}, 1, {2})});
    expect(g.elect(1, false));
    g.give({2, 1, g[1].term(), append_ok{{}, 2, 2}});
    expect(g[1].log().commit() == 1);
  });
}

SCENARIO("two of four elect nobody [hashicorp, openraft]") {
  refutes("half_is_a_majority", [] {
    hand_group g{4};
    g.only({1, 2});
    expect(!g.elect(1));
  });
}

SCENARIO("two of five commit nothing, whichever they are [openraft]") {
  refutes("majority_unsorted", [] {
    hand_group g{5};
    expect(g.elect(1));
    g.only({1, 3});
    g.write(1, "a");
    g.run(20ms);
    expect(g.of(1).applied.empty());
  });
}

SCENARIO("learners give neither commit nor lease [hashicorp, openraft, Kafka, ScyllaDB]") {
  refutes("learners_counted", [] {
    hand_group g{3, 2};
    expect(g.elect(1));
    g.only({1, 4, 5});
    g.write(1, "a");
    g.run(60ms);
    expect(g.of(1).applied.empty() && !g.acts(1));
  });
}

SCENARIO("a heartbeat does not commit the follower's old tail [ScyllaDB, libraft, Copycat]") {
  refutes("own_tail_committed", [] {
    hand_group g;
    g.give({2, 1, 2, entries_after({1, 1}, 1, {2, 2})});
    g.give({3, 1, 3, entries_after({1, 1}, 3)});
    expect(g[1].log().commit() == 1);
  });
}

SCENARIO("entries that come again cut nothing off [openraft]") {
  refutes("always_truncates", [] {
    hand_group g;
    g.give({2, 1, 2, entries_after({1, 1}, 1, {2, 2, 2})});
    g.give({2, 1, 2, entries_after({1, 1}, 1, {2})});
    g.restart(1);
    expect(g[1].log().last().index == 4);
  });
}

SCENARIO("only what the leader has verified is acknowledged [Redpanda, libraft]") {
  refutes("own_tail_acknowledged", [] {
    hand_group g;
    g.give({2, 1, 2, entries_after({1, 1}, 1, {2, 2})});
    expect(g.answer<append_ok>({3, 1, 3, entries_after({1, 1}, 1)}).value().matched == 1);
  });
}

SCENARIO("after a vote for another, the old leader's entries are not taken [NATS]") {
  refutes("old_leader_heeded", [] {
    hand_group g;
    g.give({3, 1, 3, vote_ask{{3}, {1, 1}}});
    g.give({2, 1, 2, entries_after({1, 1}, 1, {2})});
    expect(g[1].log().last().index == 1);
  });
}

SCENARIO("a duplicate is not acknowledged while its sync stalls [YugabyteDB, libraft]") {
  refutes("acknowledged_before_sync", [] {
    hand_group g;
    g.give({2, 1, 2, entries_after({1, 1}, 1)});
    g.of(1).disk_hangs = true;
    g.give({2, 1, 2, entries_after({1, 1}, 1, {2})});
    expect(g.answer<append_ok>({2, 1, 2, entries_after({1, 1}, 1, {2})}).value().matched == 1);
  });
}

SCENARIO("a follower whose full window was lost and trimmed gets a snapshot [etcd, willemt]") {
  refutes("trimmed_entry_sent", [] {
    hand_group g{3, 0, {.window = 1, .kept_bytes = 0}};
    expect(g.elect(1));
    g.only({1, 2});
    for (const auto* key : {"a", "b", "c"}) {
      g.write(1, key);
      g.run(5ms);
    }
    g.passes = {};
    g.run(50ms);
    expect(g[3].log().values().size() == 3);
  });
}

SCENARIO("no entry is skipped at the end of a message [LogCabin]") {
  refutes("large_entry_skipped", [] {
    hand_group g;
    expect(g.elect(1));
    g.write(1, "a", 30'000);
    g.write(1, "b", 30'000);
    g.write(1, "c");
    g.run(20ms);
    expect(g.of(2).applied == std::vector<std::string>{"a", "b", "c"});
  });
}

SCENARIO("entries from before the own snapshot are no conflict [openraft, ScyllaDB]") {
  refutes("trimmed_is_a_conflict", [] {
    hand_group g{3, 0, {.kept_bytes = 0}};
    g.give({2, 1, 2, entries_after({1, 1}, 3, {2, 2})});
    expect(g.answer<append_ok>({2, 1, 2, entries_after({1, 1}, 1, {2})}).value().matched == 3);
  });
}

SCENARIO("a stray refusal rewinds nothing [ScyllaDB, openraft]") {
  refutes("every_refusal_trusted", [] {
    hand_group g;
    expect(g.elect(1));
    expect(g.give({2, 1, 2, append_refused{{1}, {1, 1}}}).empty());
  });
}

SCENARIO("a hundred entries in conflict cost one refusal [openraft]") {
  hand_group g;
  for (const member_id each : {1U, 2U}) {
    auto hundred = entries_after({1, 1}, 1);
    hundred.entries.resize(100, {1 + each});
    g.give({3, each, 1 + each, hundred});
  }
  int refusals = 0;
  g.passes = [&refusals](const message& each) {
    refusals += is_a<append_refused>(each) ? 1 : 0;
    return each.from != 3 && each.to != 3;
  };
  CHECK(g.elect(2));
  CHECK(refusals == 1);
}

SCENARIO("an acknowledgement of an earlier reign counts for nothing [openraft]") {
  refutes("old_answers_counted", [] {
    hand_group g;
    expect(g.elect(1, false));
    g.give({2, 1, 1, append_ok{{}, 2, 2}});
    expect(g[1].log().commit() == 1);
  });
}

SCENARIO("a follower that has less than it acknowledged does nothing any more [CockroachDB]") {
  hand_group g;
  const auto copy = g.of(2).disk;
  REQUIRE(g.elect(1));
  g.of(2).disk = copy;
  g.restart(2);
  g.run(20ms);
  CHECK(g[2].has_amnesia());
  CHECK(g.give({3, 2, 9, vote_ask{{9}, {8, 8}}}).empty());
}

SCENARIO("the end of a write says nothing of what has replaced it [etcd, openraft, Redpanda]") {
  refutes("completion_by_index", [] {
    hand_group g;
    g.of(1).disk_hangs = true;
    g.give({2, 1, 2, entries_after({1, 1}, 1, {2})});
    g.give({3, 1, 3, entries_after({1, 1}, 1, {3})});
    g.give({2, 1, 4, entries_after({1, 1}, 1, {2})});
    g.sync(1, 2);
    expect(g[1].writes().durable() == 1);
  });
}

SCENARIO("all that is committed at once is applied [etcd]") {
  refutes("rest_of_batch_untold", [] {
    hand_group g;
    expect(g.elect(1));
    for (int each = 0; each < 1'000; ++each)
      g.write(1, "a");
    g.run(20ms);
    expect(g.of(3).applied.size() == 1'000);
  });
}

SCENARIO("the only voter commits what its disk has [etcd]") {
  refutes("leader_counts_unsynced", [] {
    hand_group g{1};
    expect(g.elect(1));
    g.of(1).disk_hangs = true;
    g.write(1, "a");
    g.run(20ms);
    expect(g.of(1).applied.empty());
  });
}

SCENARIO("a leader whose disk takes nothing makes room for another [libraft, dqlite]") {
  refutes("leads_without_disk", [] {
    hand_group g;
    expect(g.elect(1));
    g.of(1).disk_hangs = true;
    g.run(5s);
    expect(g.acts(2) || g.acts(3));
  });
}

SCENARIO("a command of an earlier epoch changes nothing") {
  refutes("stale_epoch_taken", [] {
    hand_group g;
    expect(g.elect(1));
    expect(g[1].propose({1, "a", "old"}, g.now) == hindrance::none);
    g.run(20ms);
    expect(g[2].log().commit() == 3 && g[2].log().values().size() == 0);
  });
}

SCENARIO("what waits for a commit is bounded, and so is what is on its way") {
  hand_group g{3, 0, {.window = 2, .uncommitted_bytes = 100'000}};
  REQUIRE(g.elect(1));
  g.only({1, 3});
  g.of(3).disk_hangs = true;
  for (int each = 0; each < 4; ++each)
    g.write(1, "a", 30'000);
  g.run(100ms);
  CHECK(g[1].propose({2, "b"}, g.now) == hindrance::backlog);
  CHECK(g.of(3).unsynced.size() == 2);
}
