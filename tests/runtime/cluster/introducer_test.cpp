#include "runtime/cluster/beats/introducer.hpp"
#include "runtime/cluster/beats/master_sight.hpp"

#include <doctest/doctest.h>

#include <vector>

using namespace cafnode::cluster;

SCENARIO("two that share a secret find out which run of the other lives, and get a key for these runs alone") {
  const beat_key secret{1};
  introducer a{secret, "a", 10, "b"}, b{secret, "b", 20, "a"};
  const auto recorded = b.hear(a.question()).answer.value();
  CHECK(a.hear(recorded).is_new_life);
  CHECK(b.hear(a.hear(b.question()).answer.value()).is_new_life);
  CHECK(a.key() == b.key());
  WHEN("one starts anew") {
    introducer next{secret, "b", 21, "a"};
    CHECK(a.hear(next.hear(a.question()).answer.value()).is_new_life);
    CHECK(a.key() != b.key());
    THEN("a recording of the one before brings it back for nobody") {
      CHECK_FALSE(a.hear(recorded).is_new_life);
      CHECK_FALSE(introducer{secret, "a", 11, "b"}.hear(recorded).is_new_life);
    }
  }
  THEN("another secret, another name and a mirror get no answer") {
    CHECK_FALSE(a.hear(introducer{{2}, "b", 20, "a"}.question()).answer);
    CHECK_FALSE(a.hear(introducer{secret, "c", 30, "a"}.question()).answer);
    CHECK_FALSE(a.hear(a.question()).answer);
  }
}

SCENARIO("a master is the leader of the latest term, for as long as it is heard and has a quorum") {
  std::vector<voice> group{
      {"b", true, {.term = 2}}, {"a", true, {.term = 2, .leads = true, .has_quorum = true}}, {"c", true, {.term = 2}}};
  CHECK(look_for_master(group).is_online);
  WHEN("it has lost its quorum") {
    group[1].role.has_quorum = false;
  }
  WHEN("there is a later term") {
    group[2].role.term = 3;
  }
  WHEN("it is silent") {
    group[1].is_heard = false;
  }
  CHECK_FALSE(look_for_master(group).is_online);
}

SCENARIO("one is to take over, and only when most miss the master") {
  const beat_role misses{.term = 2, .suspects = 2};
  std::vector<voice> group{{"b", true, misses}, {"a", false, {.term = 2}}, {"c", true, misses}};
  CHECK(look_for_master(group).should_take_over);
  WHEN("another has an earlier name") {
    std::swap(group[0], group[2]);
  }
  WHEN("the other still hears it") {
    group[2].role.suspects = 0;
  }
  WHEN("the other misses the master of an earlier term") {
    group[2].role.suspects = 1;
  }
  WHEN("it is cut off itself") {
    group[2].is_heard = false;
  }
  CHECK_FALSE(look_for_master(group).should_take_over);
}
