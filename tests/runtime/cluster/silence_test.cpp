#include "runtime/cluster/beats/silence.hpp"

#include <doctest/doctest.h>

using namespace cafnode::cluster;
using namespace std::chrono_literals;

namespace {

/// A node that hears another one's heartbeats every 10 ms.
struct listener {
  void hear(int count = 1) {
    for (int i = 0; i < count; ++i) {
      silence.tick(10ms);
      now_us += 10'000;
      CHECK(silence.hear({1, 2, ++number, now_us, 0, 0, 10'000}, now_us));
    }
  }

  void miss(int count) {
    for (int i = 0; i < count; ++i)
      silence.tick(10ms);
  }

  cafnode::cluster::silence silence{8ms};
  std::uint64_t number = 0;
  std::uint64_t now_us = 1'000'000;
};

} // namespace

SCENARIO("whoever misses eight heartbeats in a row is silent, and is heard again with the next one") {
  listener one;
  one.hear(10);
  one.miss(8);
  CHECK_FALSE(one.silence.is_silent());
  one.miss(1);
  CHECK(one.silence.is_silent());
  one.hear();
  CHECK_FALSE(one.silence.is_silent());
}

SCENARIO("after a gap that ended well it takes a longer one to call a node silent, for a while") {
  listener one;
  one.hear(10);
  one.miss(20);
  one.hear();
  one.miss(25);
  CHECK_FALSE(one.silence.is_silent());
  one.miss(10);
  CHECK(one.silence.is_silent());
  one.hear(20'000);
  one.miss(9);
  CHECK(one.silence.is_silent());
}

SCENARIO("an outage does not make the next death take longer") {
  listener one;
  one.hear(10);
  one.miss(500);
  one.hear();
  one.miss(9);
  CHECK(one.silence.is_silent());
}

SCENARIO("how long the first heartbeat took says nothing of the way") {
  listener one;
  one.miss(50);
  one.hear(2);
  one.miss(9);
  CHECK(one.silence.is_silent());
}

SCENARIO("while this node stands still nobody else grows silent") {
  listener one;
  one.hear(10);
  one.silence.tick(10ms); // an hour later
  CHECK_FALSE(one.silence.is_silent());
}

SCENARIO("an old heartbeat counts for nothing") {
  listener one;
  one.hear(3);
  CHECK_FALSE(one.silence.hear({1, 2, 2, 5, 0, 0, 10'000}, 6));
  CHECK_FALSE(one.silence.hear({1, 2, 3, 5, 0, 0, 10'000}, 6));
}

SCENARIO("the way there and back is what is left of an echo without the time that it was held") {
  cafnode::cluster::silence one{8ms};
  CHECK(one.round_trip_us() == 0);
  one.hear({1, 2, 1, 0, 1'000'000, 40'000, 10'000}, 1'114'000);
  CHECK(one.round_trip_us() == 74'000);
}

SCENARIO("one slow tick is no silence of a node whose heartbeats are fast") {
  silence fast{8ms};
  fast.hear({1, 2, 1, 5, 0, 0, 1'000}, 6);
  fast.tick(10ms);
  CHECK_FALSE(fast.is_silent());
  fast.tick(10ms);
  CHECK(fast.is_silent());
}

SCENARIO("a node that has stood still for seconds is not given as long from then on") {
  silence fast{8ms};
  fast.hear({1, 2, 1, 5, 0, 0, 1'000}, 6);
  for (int i = 0; i < 3000; ++i)
    fast.tick(1ms);
  fast.hear({1, 2, 2, 5, 0, 0, 1'000}, 6);
  CHECK(fast.limit() < 40ms);
}
