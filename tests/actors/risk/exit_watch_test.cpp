#include "actors/risk/exit_watch.hpp"
#include "tests/actors/risk/holdings_rig.hpp"

namespace cafnode::risk {

namespace {

/// The key "a" is long 5, with a protective stop at 90.
struct exit_rig : holdings_rig {
  exit_rig() {
    prices["LINEAR"] = "100";
    trade("LINEAR", "5", "100");
    pool().orders = {{.key = "a",
                      .instrument = "LINEAR",
                      .side = venues::side::sell,
                      .amount = dec("5"),
                      .name = "stop@a",
                      .is_stop = true,
                      .stops_loss = true,
                      .trigger = venues::trigger{dec("90")},
                      .is_exit = true,
                      .rests = true}};
    now.wall += std::chrono::milliseconds{now_ms};
  }

  exit_watch::step step(base::duration later = 1s) {
    now.steady += later;
    return watch.next(
        held, marks(), [this](const auto&...) { return traded_since_stop; }, now);
  }

  failed_stop& fail_stop() {
    pool().failed_stops.push_back({pool().orders.at(0), now_ms, "a reason that nobody knows"});
    pool().orders.clear();
    return pool().failed_stops.back();
  }

  base::moment now{};
  base::numeric traded_since_stop{};
  exit_watch watch;
};

} // namespace

TEST_CASE_FIXTURE(exit_rig, "a key's stop takes nothing of what the account holds outside") {
  pool().outside["LINEAR"] = dec("50");
  pool().orders.at(0).amount = dec("7");
  step();
  CHECK(step().resizes.at(0).amount == dec("5"));
}

TEST_CASE_FIXTURE(exit_rig, "a stop that is silent beyond its trigger is looked up a few times") {
  CHECK(step().silent.empty());
  prices["LINEAR"] = "90";
  CHECK(step().silent.empty());
  std::size_t asked = 0;
  for (int second = 0; second < 60; ++second)
    asked += step().silent.size();
  CHECK(asked == 5);
}

TEST_CASE_FIXTURE(exit_rig, "a stop is looked up once after its position was closed, also if the next is open") {
  const auto open = pool().sizes;
  CHECK(step().silent.empty());
  for (auto& [holder, size] : pool().sizes)
    size = {};
  CHECK(step().silent.empty());
  pool().sizes = open;
  CHECK(step().silent.empty());
  CHECK(step().silent.at(0).is_after_close);
  for (int second = 0; second < 5; ++second)
    CHECK(step().silent.empty());
}

TEST_CASE_FIXTURE(exit_rig, "a filled stop has left something only if the exchange has cut it") {
  auto& stop = fail_stop();
  stop.is_filled = stop.order.has_fired = true;
  SUBCASE("the account holds nothing more") {
    trade("LINEAR", "-5", "100", "b");
    CHECK(step().rests.size() == 1);
  }
  SUBCASE("it was edited") {
    CHECK(step().rests.empty());
    CHECK(step().alerts.raised.empty());
  }
}

TEST_CASE_FIXTURE(exit_rig, "a failed stop still counts if the fill of its entry is known later") {
  trade("LINEAR", "-5", "100");
  fail_stop().order.has_fired = true;
  CHECK(step().rests.empty());
  trade("LINEAR", "5", "100");
  SUBCASE("an earlier fill is closed") {
    CHECK(step().rests.at(0).amount == dec("5"));
  }
  SUBCASE("a later one is an alert") {
    pool().failed_stops.at(0).ended_ms -= 1'000;
    CHECK(step().rests.empty());
    CHECK(step().alerts.raised.size() == 1);
  }
}

TEST_CASE_FIXTURE(exit_rig, "a stop shrinks with its position where it could take another key's") {
  trade("LINEAR", "-3", "100");
  step();
  CHECK(step().resizes.empty());
  trade("LINEAR", "5", "100", "b");
  CHECK(step().resizes.empty()); // a fill may be on its way
  CHECK(step().resizes.at(0).amount == dec("2"));
  CHECK(step().resizes.empty());
  trade("LINEAR", "-2", "100");
  CHECK_FALSE(step().resizes.at(0).amount);
}

TEST_CASE_FIXTURE(exit_rig, "a stop with the amount position follows it both ways, and ends with it") {
  pool().orders.at(0).follows_position = true;
  trade("LINEAR", "4", "100");
  CHECK(step().resizes.at(0).amount == dec("9"));
  trade("LINEAR", "-7", "100");
  step(exit_watch::asked_again_after);
  CHECK(step().resizes.at(0).amount == dec("2"));
  trade("LINEAR", "-3", "100");
  CHECK_FALSE(step(exit_watch::asked_again_after).resizes.at(0).amount);
}

TEST_CASE_FIXTURE(exit_rig, "a stop may wait for an entry that trades before it") {
  trade("LINEAR", "-5", "100");
  trade("LINEAR", "5", "100", "b");
  pool().orders.push_back({.key = "a", .instrument = "LINEAR", .amount = dec("5"), .price = dec("95")});
  step();
  CHECK(step().resizes.empty());
  pool().orders.back().price = dec("85");
  step();
  CHECK(step().resizes.size() == 1);
}

TEST_CASE_FIXTURE(exit_rig, "a stop that has failed is an alert, and a target once the market has passed it") {
  fail_stop();
  step();
  CHECK(step().alerts.raised.at(0).text.find("stop@a") != std::string::npos);
  CHECK(step().alerts.raised.empty());
  prices["LINEAR"] = "89";
  const auto passed = step();
  CHECK((passed.rests.at(0).amount == dec("5") && passed.alerts.cleared.size() == 1));
}

TEST_CASE_FIXTURE(exit_rig, "the guard does not fight a person's cancel, and keeps a stop's limit") {
  auto& stop = fail_stop();
  SUBCASE("cancelled") {
    stop.is_by_person = true;
  }
  SUBCASE("with a limit") {
    stop.order.price = dec("89");
  }
  prices["LINEAR"] = "80";
  CHECK(step().rests.empty());
  CHECK(step(2s).alerts.raised.size() == 1);
  trade("LINEAR", "-5", "80");
  CHECK(step().alerts.cleared.size() == 1);
  trade("LINEAR", "5", "80");
  step();
  CHECK(step().alerts.raised.empty());
}

TEST_CASE_FIXTURE(exit_rig, "two stops that fail together close both their amounts") {
  pool().orders.at(0).amount = dec("2");
  auto second = fail_stop();
  second.order.name = "second@a";
  pool().failed_stops.push_back(second);
  prices["LINEAR"] = "80";
  const auto rests = step().rests;
  CHECK((rests.at(0).amount == dec("2") && rests.at(1).amount == dec("2")));
}

TEST_CASE_FIXTURE(exit_rig, "a position that outgrows its stop is an alert, and a cancel that was asked for is none") {
  step();
  trade("LINEAR", "3", "100");
  CHECK(step().alerts.raised.empty());
  CHECK(step(exit_watch::missing_max).alerts.raised.size() == 1);
  pool().orders.clear();
  CHECK(step().alerts.cleared.size() == 1);
  CHECK(step(exit_watch::missing_max).alerts.raised.empty());
}

TEST_CASE_FIXTURE(exit_rig, "after a restart the fills tell that a position has outgrown its stop") {
  trade("LINEAR", "3", "100");
  traded_since_stop = dec("3");
  step();
  CHECK(step(exit_watch::missing_max).alerts.raised.size() == 1);
}

TEST_CASE_FIXTURE(exit_rig, "a smaller new stop does not clear the alert for a lost one") {
  auto newer = fail_stop().order;
  step();
  REQUIRE(step().alerts.raised.size() == 1);
  newer.name = "newer@a";
  newer.placed_ms = now_ms + 1;
  newer.amount = dec("1");
  pool().orders = {newer};
  CHECK(step().alerts.cleared.empty());
  pool().orders.at(0).amount = dec("5");
  CHECK(step().alerts.cleared.size() == 1);
}

TEST_CASE_FIXTURE(exit_rig, "a stop for a part of a position is no alert") {
  trade("LINEAR", "3", "100");
  step();
  CHECK(step(exit_watch::missing_max).alerts.raised.empty());
}

TEST_CASE_FIXTURE(exit_rig, "no stop is cut to a position of a state from the past") {
  auto rules = *held.rules;
  accept(rules, halt_for_past("restored", 1, 1));
  held.rules = std::make_shared<rule_book>(rules);
  trade("LINEAR", "5", "100", "b");
  trade("LINEAR", "-5", "100");
  step();
  CHECK(step().resizes.empty());
  accept(rules, command::resume{"all"});
  held.rules = std::make_shared<rule_book>(rules);
  step();
  CHECK(step().resizes.size() == 1);
}

TEST_CASE_FIXTURE(exit_rig, "beside another key, two stop-losses share their holder's position, the nearest first") {
  auto nearer = pool().orders.at(0);
  nearer.name = "nearer@a";
  nearer.placed_ms = 1;
  nearer.amount = dec("3");
  nearer.trigger = venues::trigger{dec("95")};
  pool().orders.push_back(nearer);
  step();
  CHECK(step().resizes.empty());
  trade("LINEAR", "5", "100", "b");
  step();
  const auto resizes = step().resizes;
  REQUIRE(resizes.size() == 1);
  CHECK((resizes[0].name == "stop@a" && resizes[0].amount == dec("2")));
}

TEST_CASE_FIXTURE(exit_rig, "beside another key, resting exits share their holder's position, the older ones first") {
  trade("LINEAR", "5", "100", "b");
  auto exit = pool().orders.at(0);
  exit.trigger.reset();
  exit.is_stop = exit.stops_loss = false;
  exit.amount = dec("3");
  pool().orders = {exit, exit};
  pool().orders.at(0).name = "newer@a";
  pool().orders.at(0).placed_ms = 1;
  step();
  const auto resizes = step().resizes;
  REQUIRE(resizes.size() == 1);
  CHECK((resizes[0].name == "newer@a" && resizes[0].amount == dec("2")));
}

} // namespace cafnode::risk
