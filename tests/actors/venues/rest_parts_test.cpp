#include "actors/venues/rest/clock_offset.hpp"
#include "actors/venues/rest/ping_watch.hpp"
#include "tests/actors/venues/bybit_rig.hpp"

namespace cafnode::test::bybit_rig {

TEST_CASE("rest: the clock errs towards the past, and follows a step either way") {
  const auto at = [](int ms) { return base::moment{} + std::chrono::milliseconds{ms}; };
  rest::clock_offset clock;
  clock.heard(-5, at(0).steady, at(0).steady);
  CHECK(!clock.is_known());
  clock.heard(10'000, at(0).steady, at(4000).steady); // slow
  CHECK(clock.at(at(4000)) == 9999);
  clock.heard(14'010, at(4000).steady, at(4020).steady);
  CHECK(clock.at(at(4020)) == 14'009);
  clock.heard(15'010, at(5000).steady, at(9000).steady); // slow again: it changes nothing
  CHECK(clock.at(at(9000)) == 18'989);
  clock.heard(5000, at(9000).steady, at(9020).steady);
  CHECK(clock.at(at(9020)) == 4999);
}

TEST_CASE("rest: a process that is always late judges a silent lane in the end") {
  rest::ping_watch watch{2};
  base::time_point now{};
  CHECK(!watch.ponged(1, now));
  watch.pinged(1, now, 5s);
  for (int i = 0; i < rest::ping_watch::graces_max; ++i)
    CHECK(!watch.silent_lane(now += 1min));
  CHECK(watch.silent_lane(now += 1min) == lane{1});
}

} // namespace cafnode::test::bybit_rig
