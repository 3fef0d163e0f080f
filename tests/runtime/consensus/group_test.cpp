#include "chaos/group/group_life.hpp"
#include "chaos/group/group_mutants.hpp"
#include "tests/runtime/consensus/hand_group.hpp"
#include "tests/runtime/consensus/quiet_group.hpp"

#include <doctest/doctest.h>

using namespace cafnode::consensus;
using namespace cafnode::chaos;

SCENARIO("lives break no rule, go through all that matters, and are the same each time") {
  group_verdict all;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    INFO("caf-chaos consensus --replay ", seed);
    const auto life = live_as_group({seed});
    CHECK(life.violation == "");
    std::ranges::transform(all.teeth, life.teeth, all.teeth.begin(), std::plus{});
  }
  CHECK(std::ranges::min(all.teeth) > 100);
  CHECK(live_as_group({7}).fingerprint == live_as_group({7, {}, true}).fingerprint);
}

SCENARIO("each mistake breaks a rule in a life that is clean without it") {
  for (const auto& each : group_mutants) {
    if (each.life == 0)
      continue;
    INFO(std::string{each.name});
    auto seed = each.life;
    while (live_as_group({seed, std::string{each.name}}).violation.empty())
      REQUIRE(++seed < each.life + 30'000);
    CHECK(live_as_group({seed}).violation == "");
  }
}

SCENARIO("a learner whose promotion was overwritten passes its log on, where no voter can win without it") {
  CHECK(live_as_group({765'197}).violation == "");
}

SCENARIO("a life that breaks a rule is shrunk to the faults that it takes") {
  const auto& mistake = *std::ranges::find(group_mutants, "lease_from_receipt", &group_mutant::name);
  group_wish failing{1, std::string{mistake.name}};
  while (live_as_group(failing).violation.empty() || live_as_group(failing).teeth.front() < 10)
    ++failing.seed;
  const auto small = live_as_group(shrunk(failing));
  CHECK(small.violation == live_as_group(failing).violation);
  CHECK(small.teeth.front() < 10);
}

SCENARIO("a writer is not told of success where another entry is committed in its place [Redpanda]") {
  refutes("success_by_index", [] {
    quiet_group group;
    group.isolate(0);
    group.after(1s, [&group] { group.isolate(0, false); });
    expect(group.answer(0, {act::write, {}, {0, "a", "1"}}).was == fate::unavailable);
  });
}

SCENARIO("a voter that has lost its disk is a learner under another identity, then votes [RethinkDB, NATS]") {
  refutes("empty_disk_same_identity", [] {
    quiet_group group;
    group.answer(1, {act::write, {}, {0, "a", "1"}});
    group.spoil_disk(1, false);
    group.crash(0);
    group.start(1);
    group.run_for(2s);
    expect(!group.master());
    group.start(0);
    group.run_for(3s);
    expect(group.voters() == "abc" && group.member(1)->core().log().values().size() == 1);
  });
}

SCENARIO("a sync that has failed once is not tried again: the node ends [CockroachDB]") {
  quiet_group group{{.has_files = true}};
  group.disk(0).fail(EIO);
  group.run_for(2s);
  CHECK(group.member(0) == nullptr);
  CHECK(group.master());
}

SCENARIO("several torn writes on all disks lose nothing that was acknowledged [TigerBeetle]") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    quiet_group group{{.seed = seed, .has_files = true}};
    group.answer(0, {act::write, {}, {0, "a", "kept"}});
    for (char each = 'a'; each < 'h'; ++each)
      group.ask(0, {act::write, {}, {0, "b", std::string(400, each)}});
    group.run_for(120us);
    for (std::size_t each = 0; each < 3; ++each) {
      group.crash(each);
      group.start(each);
    }
    group.run_for(1s);
    CHECK(group.answer(1, {act::read, {}, {0, "a"}}).bytes == "kept");
  }
}

SCENARIO("damage within the log is not taken for its end: it comes anew from the others [NATS]") {
  quiet_group group{{.has_files = true}};
  for (char each = 'a'; each < 'k'; ++each)
    group.answer(0, {act::write, {}, {0, {each}, std::string(300, each)}});
  const auto before = group.member(2)->core().id();
  while (!group.judge().is_lost(before))
    group.spoil_disk(2, true);
  group.start(2);
  group.run_for(2s);
  CHECK(group.member(2)->core().log().values().size() == 10);
  CHECK(group.voters() == "abc");
}

SCENARIO("voters are placed as wanted, until a person chooses") {
  CHECK(quiet_group{{1, 7, {3, "0"}}}.voters() == "adg");
  CHECK_FALSE(quiet_group{{1, 5, {3, "0"}}}.master());
  quiet_group group{{1, 5}};
  CHECK(group.voters() == "abc");
  CHECK(group.answer(4, {act::promote, "d"}).was == fate::done);
  CHECK(group.answer(4, {act::demote, "b"}).was == fate::done);
  group.run_for(2s);
  CHECK(group.voters() == "acd");
  AND_THEN("a choice that fits the placement leaves them to it again") {
    group.answer(0, {act::promote, "e"});
    group.answer(0, {act::demote, "d"});
    CHECK_FALSE(group.member(0)->status().is_by_hand);
  }
}

SCENARIO("a region that comes later gets a vote from one that has two") {
  roster now{{{1, "a", "x", suffrage::voter}, {2, "b", "x", suffrage::voter}, {3, "c", "y", suffrage::voter}}};
  const roster_facts facts{1, {{4, "d", "z"}}, {}, [](member_id) { return true; }};
  for (const std::size_t voters : {3U, 4U, 3U})
    CHECK((now = next_rosters({}, now, facts).at(0)).voters() == voters);
  CHECK_FALSE(now.is_voter(2));
  CHECK(next_rosters({}, now, facts).empty());
  CHECK(next_rosters({}, now, {1, {{4, "d", "moved"}}, {}, facts.keeps_up}).at(0).find(4)->region == "moved");
}

SCENARIO("no log is founded while a node is known that might have one") {
  group_world group{{1, 5}};
  for (std::size_t each = 0; each < 4; ++each)
    group.start(each);
  group.run_for(5s);
  CHECK(group.member(0)->status().why_not.find("e is not heard") != std::string::npos);
  group.start(4);
  group.run_for(1s);
  CHECK(group.master());
}

SCENARIO("the hedge takes over within the lease; a preferred node gets it back, but not from a person's choice") {
  quiet_group group;
  const std::size_t hedge = group.member(1)->status().role == node_role::hedge ? 1 : 2;
  group.crash(0);
  group.run_for(52ms);
  CHECK(group.master() == hedge);
  group.machine(0).is_preferred = true;
  group.start(0);
  group.run_for(4s);
  CHECK(group.master() == 0);
  CHECK(group.answer(1, {act::transfer, "c"}).was == fate::done);
  group.run_for(10s);
  CHECK(group.master() == 2);
}

SCENARIO("wishes that wait are bounded, and each is answered") {
  for (const std::size_t who : {0U, 1U}) {
    quiet_group group;
    group.isolate(0);
    std::map<fate, std::size_t> fates;
    for (std::size_t each = 0; each <= participant::wishes_max; ++each)
      group.ask(who, {act::write, {}, {0, "a"}}, [&fates](const wish_answer& said) { ++fates[said.was]; });
    group.run_for(4s);
    CHECK(fates[fate::unavailable] == 1);
    CHECK(fates[fate::unknown] == participant::wishes_max);
  }
}
