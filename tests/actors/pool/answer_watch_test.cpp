#include "actors/pool/answer_watch.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

using namespace std::chrono_literals;

/// A round trip takes 25 ms, and a request is sent at the start.
struct watch_fixture {
  answer_watch watch;
  base::time_point now{1h};
  answer_watch::signs seen{now, 0, 25ms};

  /// Looks every 10 ms, and gives the number of probes.
  int probes_within(base::duration span) {
    int probes = 0;
    for (const auto end = now + span; now < end;)
      probes += watch.look(seen, now += 10ms) ? 1 : 0;
    return probes;
  }
};

} // namespace

TEST_CASE_FIXTURE(watch_fixture, "a connection is silent when a request and then a probe have had no answer") {
  CHECK(probes_within(90ms) == 0);
  CHECK(probes_within(100ms) == 1);
  CHECK_FALSE(watch.is_silent());
  CHECK(probes_within(10ms) == 0);
  CHECK(watch.is_silent());
  CHECK(probes_within(3s) == 3);
  ++seen.answers;
  CHECK(probes_within(10ms) == 0);
  CHECK_FALSE(watch.is_silent());
}

TEST_CASE_FIXTURE(watch_fixture, "an exchange that is slow with orders and answers probes is never silent") {
  for (int step = 0; step < 500; ++step) {
    seen.answers += static_cast<std::uint64_t>(probes_within(10ms));
    REQUIRE_FALSE(watch.is_silent());
  }
  CHECK(seen.answers == 5);
}

TEST_CASE_FIXTURE(watch_fixture, "a pause of the node itself does not count against a probe") {
  REQUIRE(probes_within(100ms) == 1);
  now += 5s;
  CHECK(probes_within(10ms) == 0);
  CHECK_FALSE(watch.is_silent());
}

} // namespace cafnode::pool
