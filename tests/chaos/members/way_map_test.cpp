#include "chaos/ways/way_map.hpp"

#include <doctest/doctest.h>

using namespace cafnode::chaos;
using namespace std::chrono_literals;

namespace {

constexpr cafnode::base::time_point noon{12h};
constexpr way there{0, 1};

} // namespace

SCENARIO("a target names one way, two, or all of a node") {
  using names = std::vector<std::string>;
  const names nodes{"a", "b", "c"};
  CHECK(names_of(ways_named("b>a", nodes), nodes) == names{"b>a"});
  CHECK(names_of(ways_named("c+a", nodes), nodes) == names{"a>c", "c>a"});
  CHECK(names_of(ways_named("all>b", nodes), nodes) == names{"a>b", "c>b"});
  CHECK(ways_named("b", nodes).size() == 4);
  CHECK(ways_named("", nodes).size() == 6);
  for (const auto* nothing : {"d", "a>a", "a>", "+", "a>b>c"})
    CHECK(ways_named(nothing, nodes).empty());
}

SCENARIO("continents are as far apart as the real ones") {
  way_map ways{{0, 1, 2, 0}, distances::continents, 1};
  CHECK(ways.segment({0, 1}, 1, noon) == noon + 37ms);
  CHECK(ways.segment({2, 0}, 1, noon) == noon + 115ms);
  CHECK(ways.segment({1, 2}, 1, noon) == noon + 80ms);
  CHECK(ways.segment({0, 3}, 1, noon) == noon + 500us);
}

SCENARIO("each fault does to a way what it says, and nothing to the way back") {
  way_map ways{{0, 0}, distances::none, 1};
  const auto with = [&](const way_weather& weather) {
    ways.begin({{there}, weather}, noon);
    return ways.datagram(there, 1000, noon);
  };
  WHEN("delay") {
    CHECK(with({.delay = 5ms})[0] == noon + 5ms);
  }
  WHEN("jitter") {
    CHECK(with({.jitter = 5ms})[0] != ways.datagram(there, 1, noon)[0]);
  }
  WHEN("duplication") {
    CHECK(with({.doubled_percent = 100})[1] == noon);
  }
  WHEN("reordering") {
    CHECK(with({.passed_percent = 100})[0] > noon);
  }
  WHEN("loss") {
    CHECK_FALSE(with({.lost_percent = 100})[0]);
    CHECK(ways.segment(there, 1, noon) > noon + 200ms);
  }
  WHEN("bandwidth") {
    CHECK(with({.kbit_per_second = 8})[0] == noon + 1s);
    CHECK_FALSE(ways.datagram(there, 1, noon)[0]); // its queue is full
    CHECK(ways.segment(there, 1000, noon) == noon + 2s);
  }
  CHECK(ways.datagram(there.back(), 1000, noon)[0] == noon);
}

SCENARIO("a way is cut until the last of its cuts has healed, and TCP gives up meanwhile") {
  way_map ways{{0, 0}, distances::none, 1};
  const auto first = ways.begin({{there}, {.is_cut = true}}, noon);
  const auto second = ways.begin({{there}, {.is_cut = true}}, noon + 3s);
  ways.heal(first, noon + 4s);
  CHECK_FALSE(ways.is_given_up(there.back(), {}, noon + 4s));
  CHECK(ways.is_given_up(there.back(), {}, noon + 5s));
  ways.heal(second, noon + 6s);
  CHECK_FALSE(ways.is_cut(there));
}
