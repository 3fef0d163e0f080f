// What has gone wrong with terms and votes in other implementations, each as a story; in brackets, where.
#include "tests/runtime/consensus/hand_group.hpp"

#include <doctest/doctest.h>

using namespace cafnode::consensus;

SCENARIO("who steps down within a term has still voted in it [Redpanda, Hazelcast, CCF]") {
  refutes("stepping_down_frees_vote", [] {
    hand_group g;
    expect(g.elect(1));
    g.only({});
    g.run(1s);
    expect(!g.answer<vote_granted>({3, 1, 2, vote_ask{{2}, {2, 9}}}));
  });
}

SCENARIO("an heir gets no vote that another one has [libraft]") {
  refutes("heir_gets_any_vote", [] {
    hand_group g;
    expect(g.answer<vote_granted>({2, 1, 2, vote_ask{{2}, {1, 1}}}).has_value());
    expect(!g.answer<vote_granted>({3, 1, 2, vote_ask{{2}, {1, 1}, candidacy::handed}}));
  });
}

SCENARIO("a vote that arrives twice is one [little-raft, ScyllaDB]") {
  refutes("answers_counted", [] {
    hand_group g{5};
    const auto asked = g.answer<vote_ask>({5, 1, 1, timeout_now{{1, 1}}}).value().asked;
    g.give({2, 1, 2, vote_granted{asked}});
    g.give({2, 1, 2, vote_granted{asked}});
    expect(g[1].plays() == role::candidate);
  });
}

SCENARIO("a late pre-vote is no vote [ScyllaDB, openraft]") {
  refutes("pre_vote_is_a_vote", [] {
    hand_group g;
    g.only({});
    g.run(200ms);
    const vote_granted would{g[1].last_election().asked};
    g.give({2, 1, 1, would});
    g.give({3, 1, 1, would});
    expect(g[1].plays() == role::candidate);
  });
}

SCENARIO("a short log of a later term is newer than a long one [hashicorp, openraft]") {
  refutes("logs_compared_by_parts", [] {
    hand_group g;
    g.give({2, 1, 2, entries_after({1, 1}, 1, {2, 2, 2})});
    expect(g.answer<vote_granted>({3, 1, 4, vote_ask{{4}, {3, 2}}}).has_value());
  });
}

SCENARIO("a restart does not lower the term [Redpanda, NATS, Nebula]") {
  refutes("term_from_log", [] {
    hand_group g;
    g.give({2, 1, 7, stale{}});
    g.restart(1);
    expect(g[1].term() == 7);
  });
}

SCENARIO("a leader that has lost its tail does not go on in its term [Kafka]") {
  refutes("leads_after_restart", [] {
    hand_group g;
    expect(g.elect(1));
    g.of(1).disk_hangs = true;
    g.write(1, "a");
    g.run(5ms);
    g.restart(1);
    expect(g[1].plays() == role::follower);
  });
}

SCENARIO("the longest log with the lowest term learns the term, and wins [etcd, libraft, openraft]") {
  refutes("refusal_echoes_term", [] {
    hand_group g;
    g.give({3, 1, 2, entries_after({1, 1}, 1, {2})});
    g.give({3, 2, 9, stale{}});
    g.only({1, 2});
    expect(g.elect(1));
  });
}

SCENARIO("two who miss the leader at once do not refuse each other [etcd, raft-rs, ScyllaDB]") {
  refutes("candidate_keeps_leader", [] {
    hand_group g;
    expect(g.elect(1));
    g.only({});
    g.run(1s);
    g.only({2, 3});
    expect(g.elect(2));
  });
}

SCENARIO("who grants pre-votes to one that never wins stands itself [Redpanda, hashicorp]") {
  refutes("pre_vote_restarts_timer", [] {
    hand_group g;
    g.only({});
    for (int each = 0; each < 20; ++each, g.run(20ms))
      g.give({2, 1, 1, vote_ask{{2, true}, {1, 1}}});
    expect(g[1].plays() == role::pre_candidate);
  });
}

SCENARIO("who is far behind still has its leader [Redpanda]") {
  refutes("refusal_is_no_contact", [] {
    hand_group g;
    g.only({});
    for (int each = 0; each < 20; ++each, g.run(20ms))
      expect(g.answer<append_refused>({2, 1, 2, entries_after({2, 99}, 1)}).has_value());
    expect(g[1].leader() == 2);
  });
}

SCENARIO("a process that lives and has stepped down blocks no election [ScyllaDB]") {
  refutes("living_is_leading", [] {
    hand_group g;
    expect(g.elect(1));
    g.restart(1);
    g[3].see(1, {true, {}, g[1].says()}, g.now);
    g.only({2, 3});
    expect(g.elect(2));
  });
}

SCENARIO("a leader without a quorum lets go of the voter that both sides need [openraft]") {
  refutes("leads_without_quorum", [] {
    hand_group g{5};
    expect(g.elect(1));
    g.passes = [](const message& each) {
      const auto [low, high] = std::minmax(each.from, each.to);
      return high != 5 && (low != 1 || high == 2);
    };
    g.run(2s);
    expect(g.acts(2) || g.acts(3) || g.acts(4));
  });
}

SCENARIO("a former leader that asks for votes is not taken for leading [CockroachDB]") {
  refutes("any_word_is_contact", [] {
    hand_group g;
    g.give({2, 1, 2, entries_after({1, 1}, 1)});
    g.only({});
    g.run(100ms);
    expect(g.answer<vote_granted>({2, 1, 2, vote_ask{{3, true}, {1, 1}}}).has_value());
  });
}

SCENARIO("the best log wins with the last rank [NuRaft, Redpanda]") {
  refutes("rank_refuses", [] {
    hand_group g;
    g.give({2, 3, 2, entries_after({1, 1}, 1, {2})});
    g.only({1, 3});
    expect(g.elect(3));
  });
}

SCENARIO("members with other settings elect each other: there is no switch for pre-votes [etcd]") {
  hand_group g;
  g.of(2).core.emplace(g.of(2).disk, tuning{400ms, 2s}, 9, g.of(2), g.now);
  for (const member_id each : {1U, 2U, 3U, 1U}) {
    g.only({each, each % 3 + 1});
    CHECK(g.elect(each));
    g.run(3s);
  }
}

SCENARIO("a vote leaves when the disk has it") {
  refutes("vote_before_sync", [] {
    hand_group g;
    g.of(1).disk_hangs = true;
    expect(g.give({2, 1, 2, vote_ask{{2}, {1, 1}}}).empty());
    g.sync(1);
    expect(g.of(1).outbox.size() == 1);
  });
}

SCENARIO("with standing pre-votes the first of the ranking asks for votes at once, and alone") {
  hand_group g;
  REQUIRE(g.elect(1));
  g[1].rank({3, 2});
  g.run(50ms);
  std::vector<message> asks;
  g.passes = [&asks](const message& each) {
    if (is_a<vote_ask>(each) && each.to != 1)
      asks.push_back(each);
    return each.from != 1 && each.to != 1;
  };
  for (int each = 0; each < 11; ++each, g.run(5ms)) {
    g[2].see(3, {true, {}, g[3].says()}, g.now);
    g[3].see(2, {true, {}, g[2].says()}, g.now);
  }
  CHECK(g.acts(3));
  REQUIRE(asks.size() == 1);
  CHECK_FALSE(std::get<vote_ask>(asks.front().body).asked.is_pre);
}

SCENARIO("where all stood still together, the master stays") {
  hand_group g;
  REQUIRE(g.elect(1));
  g.run(50ms);
  g.now += 1s;
  g.run(1s);
  CHECK(g.of(1).lease.epoch == 2);
}
