#include "runtime/cluster/members/membership.hpp"

#include <doctest/doctest.h>

using namespace cafnode::cluster;
using namespace std::chrono_literals;

namespace {

using addresses = std::vector<std::string>;

member run_of(std::string node, std::string address, std::uint64_t number) {
  member one;
  one.node = std::move(node);
  one.address = std::move(address);
  one.life = {number, number};
  return one;
}

/// A node whose seed has answered.
struct seeded_node {
  explicit seeded_node(const greeting_answer& said) {
    REQUIRE(dials() == addresses{"seed:1"});
    members.answered("seed:1", said, now);
    members.dialed("seed:1", dial_end::answered, now);
    if (said.verdict == verdict::welcome)
      members.linked(1, said.from.node, said.from.life.id, now);
  }

  addresses dials() { return members.to_dial(now += 1min); }

  cafnode::base::time_point now{};
  membership members{run_of("m", "m:1", 1), {"seed:1"}, 1};
};

} // namespace

SCENARIO("an address that has changed hands is dialed for who has it now") {
  seeded_node own{{verdict::welcome, 0, run_of("b", "b:1", 2)}};
  CHECK(own.dials().empty());
  own.members.told({{run_of("c", "seed:1", 3)}, {}}, own.now);
  CHECK(own.dials() == addresses{"seed:1"});
}

SCENARIO("a seed that has led to the node itself is tried again while the node is alone") {
  seeded_node own{{verdict::self, 0, run_of("m", "m:1", 1)}};
  CHECK(own.dials() == addresses{"seed:1"});
}

SCENARIO("who has left is remembered until it is forgotten") {
  seeded_node own{{verdict::welcome, 0, run_of("b", "b:1", 2)}};
  own.members.recall({"c:1"});
  auto gone = run_of("c", "c:1", 3);
  gone.said = standing::left;
  own.members.told({{gone}, {}}, own.now);
  CHECK(own.members.addresses() == addresses{"b:1", "c:1"});
  WHEN("it is not") {
    CHECK(own.dials() == addresses{"c:1"});
  }
  WHEN("it is") {
    CHECK(own.members.forget("c", own.now) == "");
    CHECK(own.dials().empty());
  }
}

SCENARIO("a node that stands still keeps its name for as long as its link") {
  seeded_node own{{verdict::welcome, 0, run_of("b", "b:1", 2)}};
  const auto twin = run_of("b", "elsewhere:1", 3);
  CHECK(own.members.greeted(twin, own.now).verdict == verdict::name_taken);
  own.members.heard(1, false, 0);
  CHECK(own.members.greeted(twin, own.now).verdict == verdict::again);
  CHECK(own.members.is_latest("b", 2));
  WHEN("that has ended") {
    own.members.unlinked(1, own.now);
    CHECK(own.members.greeted(twin, own.now).verdict == verdict::welcome);
  }
  WHEN("the other one has its very port") {
    CHECK(own.members.greeted(run_of("b", "b:1", 3), own.now).verdict == verdict::welcome);
    CHECK(own.members.to_cut() == std::vector<link_number>{1});
  }
}

SCENARIO("a node that hears of a later run of itself takes a later number still") {
  membership own{run_of("m", "m:1", 1), {}, 1};
  own.told({{run_of("m", "m:1", 7)}, {}}, {});
  CHECK(own.self().life == life{8, 1});
}

SCENARIO("a run that reaches nobody passes on to the next what it has recalled") {
  membership own{run_of("m", "m:1", 1), {}, 1};
  own.recall({"b:1"});
  CHECK(own.addresses() == addresses{"b:1"});
}
