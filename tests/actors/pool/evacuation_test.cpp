#include "control/pools/forecast_summary.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

struct forecast_rig : pool_rig {
  forecast_rig() {
    spec.count = 6;
    join({"a1", "b1", "c1", "d1", "e1", "f1"});
    pass(3s);
    REQUIRE(on("a1") == 1);
  }

  void warn(const std::string& node, forecast what = {trend_kind::disk, {}, 950, 40, true}) {
    up[node].outlook = {{std::move(what)}, {"q"}};
  }
};

} // namespace

TEST_CASE("a due forecast moves a node's connections by plan, and they come back ten minutes after it clears") {
  forecast_rig rig;
  rig.warn("a1");
  rig.pass(3s);
  CHECK((rig.on("a1") == 0 && rig.told(happened::moved) == 1 && rig.told(happened::lost) == 0));
  CHECK(rig.told(happened::forecast_raised) == 1);
  CHECK(rig.row("q-1").why == "on a1, disk use is at 95 % and reaches 99 % in 40 s");
  CHECK(rig.seen.evacuations.avoids("a1", {}));
  rig.up["a1"].outlook = {};
  rig.pass(9min, 1s);
  CHECK((rig.on("a1") == 0 && rig.told(happened::forecast_cleared) == 1));
  rig.pass(2min, 1s);
  CHECK(rig.on("a1") == 1);
}

TEST_CASE("status names a forecast once it is due, and only while its node is heard") {
  forecast_rig rig;
  const auto shown = [&rig] {
    rig.pass(2s);
    return control::due_forecasts(rig.state.tables(), rig.seen, rig.spec);
  };
  rig.warn("a1", {trend_kind::disk, {}, 950, 400, false});
  CHECK(shown().empty());
  rig.warn("a1");
  rig.up["a1"].outlook.acts_for.clear();
  CHECK(shown().at(0) ==
        "on a1, disk use is at 95 % and reaches 99 % in 40 s; drain the node, or set pool.predict: act");
  rig.up.erase("a1");
  CHECK(shown().empty());
}

TEST_CASE("a forecast moves nothing") {
  forecast_rig rig;
  rig.warn("a1");
  SUBCASE("with predict: advise") {
    rig.up["a1"].outlook.acts_for.clear();
  }
  SUBCASE("before it is due") {
    rig.up["a1"].outlook.forecasts.at(0).is_due = false;
  }
  SUBCASE("of another exchange") {
    rig.warn("a1", {trend_kind::latency, "okx", 400'000, 30, true});
  }
  SUBCASE("that most nodes have") {
    for (const auto* node : {"b1", "c1", "d1"})
      rig.warn(node, {trend_kind::disk, {}, 900, 600, false});
  }
  SUBCASE("that most nodes had a moment ago") {
    for (const auto* node : {"b1", "c1", "d1"})
      rig.warn(node, {trend_kind::disk, {}, 900, 600, false});
    rig.pass(2s);
    for (const auto* node : {"b1", "c1", "d1"})
      rig.up[node].outlook = {};
  }
  SUBCASE("while no other node is well") {
    for (const auto* node : {"b1", "c1", "d1", "e1", "f1"})
      rig.warn(node, {trend_kind::memory, {}, 900, 600, false});
  }
  SUBCASE("where that would cancel an order") {
    auto bound = pool_rig::order("x");
    bound.terms.after_loss = orders::after_loss::cancel;
    rig.write("q-1", bound);
  }
  rig.pass(30s);
  CHECK((rig.on("a1") == 1 && rig.told(happened::moved) == 0));
}

TEST_CASE("three nodes are evacuated within an hour, also by a new master, and the fourth after it") {
  forecast_rig rig;
  const std::array kinds{trend_kind::disk, trend_kind::memory, trend_kind::lateness, trend_kind::sync_time};
  for (std::size_t each = 0; const std::string node : {"a1", "b1", "c1", "d1"}) {
    rig.warn(node, {kinds.at(each++), {}, 950, 40, true});
    rig.master = coordinator{rig.lease_now};
    rig.pass(5s);
  }
  CHECK((rig.on("a1") + rig.on("b1") + rig.on("c1") == 0 && rig.on("d1") != 0));
  CHECK(rig.seen.evacuations.action_on("d1", "q", {trend_kind::sync_time}) == forecast_action::over_budget);
  rig.pass(1h, 1s);
  CHECK(rig.on("d1") == 0);
}

TEST_CASE("a node whose forecast is near, and not yet due, keeps its connections and gets no more") {
  pool_rig rig;
  rig.spec.count = 6;
  rig.join({"a1", "b1", "c1"});
  rig.pass(3s);
  rig.up["a1"].outlook = {{{trend_kind::disk, {}, 600, 45, false}}, {"q"}};
  rig.pass(3s);
  REQUIRE(rig.on("a1") == 2);
  rig.up.erase("c1");
  rig.pass(1min, 1s);
  CHECK((rig.on("a1") == 2 && rig.on("b1") == 4));
}

TEST_CASE("an evacuated node still takes what no other can") {
  pool_rig rig;
  rig.join({"a1", "b1"});
  rig.pass(3s);
  rig.up["a1"].outlook = {{{trend_kind::disk, {}, 950, 40, true}}, {"q"}};
  rig.pass(3s);
  REQUIRE(rig.on("b1") == 4);
  rig.up.erase("b1");
  rig.pass(2s);
  CHECK(rig.on("a1") == 4);
}

TEST_CASE("forecasts survive a checkpoint") {
  forecast_rig rig;
  rig.warn("a1");
  rig.up["a1"].waits = {{"q-1", 5}};
  rig.pass(100ms);
  const auto said = pool_state::recall(rig.state.checkpoint()).value_or(pool_state{}).tables().nodes.at("a1").said;
  CHECK((said.outlook.forecasts.size() == 1 && said.reaches.size() == 1 && said.wait_of("q-1") == 5));
}

} // namespace cafnode::pool
