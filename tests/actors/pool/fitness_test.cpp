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

} // namespace cafnode::pool
