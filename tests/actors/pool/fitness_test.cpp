#include "actors/pool/plan/node_selector.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

#include <random>

namespace cafnode::pool {

SCENARIO("each factor counts, and a short way does not buy back a full memory") {
  const vitals good{2'000, 500, 100, 1, 30, 300, 100, 0};
  for (const auto figure : {&vitals::latency_us, &vitals::jitter_us, &vitals::cpu_permille, &vitals::connections,
                            &vitals::memory_permille, &vitals::clock_error_us}) {
    auto worse = good;
    worse.*figure *= 100;
    CHECK(fitness{worse}.log < fitness{good}.log);
  }
  CHECK(fitness{{100, 0, 0, 0, 30, 1000}}.log < fitness{{200'000, 0, 0, 0, 30, 0}}.log);
}

SCENARIO("two equal nodes swap a connection at most once in a week, however noisy they are") {
  for (const auto& [sigma, memory] : {std::pair{0.05, 0.0}, std::pair{0.2, 0.0}, std::pair{0.2, 0.8}}) {
    std::mt19937_64 chance{7};
    std::normal_distribution<double> step{0, sigma * std::sqrt(1 - memory * memory)};
    noise own, other;
    hysteresis patience;
    double here = 0, there = 0;
    int moves = 0, streak = 0, by_fixed_margin = 0;
    for (base::time_point now{1h}; now < base::time_point{1h + 7 * 24h}; now += 1s) {
      own.add(here = memory * here + step(chance));
      other.add(there = memory * there + step(chance));
      moves += patience.look(there - here, own, other, now) ? 1 : 0;
      streak = there - here > std::log(1.15) ? streak + 1 : 0;
      by_fixed_margin += streak == hysteresis::looks ? 1 : 0;
    }
    CHECK(moves <= (memory > 0 ? 1 : 0));
    CHECK((sigma < 0.1 || by_fixed_margin > 1'000));
  }
}

SCENARIO("connections follow the latency where no balance is wanted") {
  pool_rig rig;
  rig.spec.rules.balance = conf::pool_balance::none;
  rig.join({"a1", "b1"});
  rig.up["b1"].reaches[0].round_trip_us = 8'000;
  rig.pass(2min, 1s);
  REQUIRE(rig.on("a1") == 4);
  WHEN("the other is a little better, or much for a moment") {
    rig.up["a1"].reaches[0].round_trip_us = 300'000;
    rig.pass(3s, 1s);
    rig.up["a1"].reaches[0].round_trip_us = 12'000;
    rig.pass(10min, 1s);
    CHECK(rig.on("a1") == 4);
  }
  WHEN("it is much better for good") {
    rig.up["a1"].reaches[0].round_trip_us = 300'000;
    rig.pass(10s, 1s);
    CHECK(rig.on("b1") == 1);
    rig.pass(10min, 1s);
    CHECK(rig.on("b1") == 4);
  }
}

SCENARIO("a node whose proxies are all ready is as fit as one without any, and one with fewer is less so") {
  pool_rig rig;
  rig.spec.count = 1;
  rig.proxies = {{"a1", {250, 9}}, {"b1", {1000, 9}}};
  rig.join({"a1", "b1", "c1"});
  rig.pass(1s);
  const auto fitness_of = [&rig](const std::string& node) {
    return rig.seen.fitness_of(rig.state.tables(), node, rig.spec, 0).log;
  };
  CHECK(fitness_of("b1") == fitness_of("c1"));
  CHECK(fitness_of("a1") < fitness_of("b1"));
  CHECK(rig.on("b1") == 1);
}

SCENARIO("a node gets no more connections than its proxies can take") {
  pool_rig rig;
  rig.proxies = {{"a1", {0, 9}}, {"b1", {1000, 1}}, {"c1", {1000, 2}}};
  rig.join({"a1", "b1", "c1"});
  rig.pass(5s);
  CHECK((rig.on("a1") == 0 && rig.on("b1") == 1 && rig.on("c1") == 2));
  CHECK(rig.row("q-4").hindrance == "no node can take it: a1 has no proxy that is ready; "
                                    "b1 has no room for another connection at its proxies; "
                                    "c1 has no room for another connection at its proxies");
  rig.proxies["a1"].ready_permille = 500;
  rig.pass(1s);
  CHECK(rig.on("a1") == 1);
}

} // namespace cafnode::pool
