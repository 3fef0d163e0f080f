#include "chaos/members/member_mutants.hpp"
#include "chaos/members/member_world.hpp"
#include "chaos/members/traffic.hpp"

#include <doctest/doctest.h>

using namespace cafnode;

namespace {

/// The first seed in which somebody notices; 0: none does.
std::uint64_t caught(const chaos::member_mutant& mutant) {
  constexpr std::uint64_t lives = 2000;
  for (auto seed = mutant.life; seed < mutant.life + lives; ++seed)
    if (!chaos::live_as_members({seed, std::string{mutant.name}}).violations.empty())
      return seed;
  return 0;
}

} // namespace

SCENARIO("whatever happened to nodes and the network between them, in the end all know who lives") {
  chaos::members_verdict all;
  for (std::uint64_t seed = 1; seed <= 250; ++seed) {
    const auto life = chaos::live_as_members({seed});
    CAPTURE(seed);
    for (const auto& each : life.violations)
      FAIL_CHECK(each);
    REQUIRE(life.violations.empty());
    all.raised += life.raised;
    all.names_taken += life.names_taken;
    all.forgotten += life.forgotten;
    all.one_way_cuts += life.one_way_cuts;
  }
  CHECK(all.raised > 100); // clocks that were behind
  CHECK(all.names_taken > 100);
  CHECK(all.forgotten > 0);
  CHECK(all.one_way_cuts > 100);
}

SCENARIO("the same seed is the same life") {
  CHECK(chaos::live_as_members({7}).fingerprint == chaos::live_as_members({7}).fingerprint);
  CHECK(chaos::live_as_members({7}).fingerprint != chaos::live_as_members({8}).fingerprint);
}

SCENARIO("lives notice each mistake that can be switched on") {
  for (const auto& each : chaos::member_mutants) {
    CAPTURE(each.name);
    CHECK(caught(each) > 0);
  }
}

SCENARIO("with relays 200 nodes need few links, and all hear of the death of a relay within a second") {
  const auto sent = chaos::simulate_traffic({200, true});
  CHECK(sent.links < 30);
  CHECK(sent.uninformed == 0);
  CHECK(sent.death_known_after.count() < 1000);
}
