#include "gateway/market/handover.hpp"
#include "gateway/market/silence_watch.hpp"
#include "tests/gateway/market_samples.hpp"

#include <doctest/doctest.h>

namespace cafnode::gateway {

using namespace std::chrono_literals;
using samples::start;

SCENARIO("a successor takes over once the old connection has answered a heartbeat from a batch later") {
  using enum handover::step;
  handover change{start, true};
  CHECK(change.next({}, start + 1s) == wait);
  CHECK(change.next({.is_successor_live = true, .old_confirmed = start + 2s}, start + 2s) == wait);
  CHECK(change.next({.is_successor_live = true}, start + 2100ms) == wait);
  REQUIRE(change.next({.is_successor_live = true}, start + 2200ms) == probe_old);
  CHECK(change.next({.is_successor_live = true, .old_confirmed = start + 2100ms}, start + 7s) == wait);
  WHEN("the answer comes") {
    CHECK(change.next({.is_successor_live = true, .old_confirmed = start + 2200ms}, start + 7s) == switch_over);
  }
  WHEN("it does not") {
    CHECK(change.next({.is_successor_live = true}, start + 8s) == drop_old);
  }
  WHEN("the heartbeat had to wait for the budget") {
    CHECK(change.next({.is_successor_live = true, .was_old_held = true}, start + 8s) == drop_successor);
  }
}

SCENARIO("a successor without channels takes over at once") {
  CHECK(handover{start, false}.next({.is_successor_live = true}, start) == handover::step::switch_over);
}

SCENARIO("a successor that is of no use is dropped") {
  handover change{start, true};
  handover::status status;
  auto now = start;
  REQUIRE(change.next(status, now) == handover::step::wait);
  WHEN("it fails") {
    status.has_successor_failed = true;
  }
  WHEN("it takes too long") {
    now += handover::step_deadline;
  }
  WHEN("it has a gap") {
    change.hold({feed_item::kind::gap});
  }
  WHEN("it brings too much to hold") {
    change.hold({.update = {.frame = std::string(handover::held_bytes_max, ' ')}});
    CHECK(change.take_held().empty());
  }
  WHEN("new subscriptions have waited for it") {
    status.has_new_topics = true;
    REQUIRE(change.next(status, now) == handover::step::wait);
    now += handover::subscription_wait_max;
  }
  CHECK(change.next(status, now) == handover::step::drop_successor);
}

SCENARIO("a probe that waits for the budget is not taken for silence, up to a bound") {
  using enum silence_watch::verdict;
  silence_watch watch{1s, 2s};
  watch.start(start);
  REQUIRE(watch.look(0, false, start + 1s) == probe);
  WHEN("it has left") {
    CHECK(watch.look(0, false, start + 3s) == silent);
  }
  WHEN("it is answered") {
    CHECK(watch.look(9, false, start + 3s) == fine);
  }
  WHEN("it is held") {
    CHECK(watch.look(0, true, start + 10s) == fine);
    CHECK(watch.look(0, true, start + 11s) == fine);
    CHECK(watch.look(0, true, start + 12s) == silent);
  }
}

} // namespace cafnode::gateway
