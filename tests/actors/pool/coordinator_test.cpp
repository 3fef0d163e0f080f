#include "actors/pool/plan/loss_bounds.hpp"
#include "actors/pool/plan/spare_plan.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

SCENARIO("connections are dealt out to regions, then to nodes, a few at a time") {
  pool_rig rig;
  rig.spec.count = 8;
  rig.spec.rules.regions = {"a", "b"};
  rig.starts = false;
  rig.join({"a1", "a2", "b1", "c1"});
  rig.pass(1s);
  CHECK(rig.on("") == coordinator::starts_max);
  rig.starts = true;
  rig.pass(1s);
  CHECK((rig.on("a1") == 2 && rig.on("a2") == 2 && rig.on("b1") == 4));
  CHECK(rig.state.tables().nodes.at("c1").share_of("deribit/main") == 0);
  CHECK(rig.told(happened::degraded) == 0);
}

SCENARIO("a node on which a connection has failed is the last resort") {
  pool_rig rig;
  rig.spec.count = 3;
  rig.join({"a1", "b1", "c1"});
  rig.pass(2s);
  rig.say("c1", command::connection_report{"q-3", 1, false, true, false, "wrong secret"});
  rig.pass(12s);
  REQUIRE(rig.on("c1") == 0);
  rig.up.erase("a1");
  rig.pass(2s);
  CHECK(rig.on("b1") == 3);
  WHEN("no other is left") {
    rig.up.erase("b1");
  }
  WHEN("it has begun anew") {
    rig.join({"c1"});
  }
  rig.pass(15s);
  CHECK(rig.on("c1") != 0);
  CHECK(rig.seen.nodes.at("c1").setbacks.empty());
}

SCENARIO("a setback ends when a spare of that pool logs in on the node") {
  pool_rig rig;
  rig.spec.count = 3;
  rig.join({"a1", "b1", "c1"});
  rig.up.at("c1").logins = {{"q", 1}};
  rig.pass(2s);
  rig.say("c1", command::connection_report{"q-3", 1, false, true, false, "it does not answer"});
  rig.pass(12s);
  rig.up.at("c1").logins.push_back({"another", 1});
  rig.pass(2min);
  REQUIRE(rig.on("c1") == 0);
  CHECK(rig.seen.nodes.at("c1").returns.losses() == 1);
  CHECK(setback_to_try(rig.state.tables(), rig.seen, rig.spec, "c1") != nullptr);
  rig.up.at("c1").logins.front().count = 2;
  rig.pass(5s);
  CHECK(rig.seen.nodes.at("c1").setbacks.empty());
  CHECK(rig.on("c1") == 1);
}

SCENARIO("a fault that every node meets counts against none") {
  pool_rig rig;
  rig.spec.count = 1;
  rig.starts = false;
  rig.join({"a1", "b1", "c1"});
  rig.pass(3min, 500ms);
  REQUIRE(rig.row("q-1").epoch > 3);
  rig.starts = true;
  rig.pass(2s);
  for (const auto& [name, node] : rig.seen.nodes)
    CHECK((node.failures == 0 && node.returns.losses() == 0 && node.calm_from < rig.now));
}

SCENARIO("a node is lost") {
  pool_rig rig;
  rig.spec.rules.node_max = 2;
  rig.join({"a1", "b1", "c1"});
  rig.pass(2s);
  const auto& lost = rig.state.tables().nodes.at("a1");
  const auto share = lost.share_of("deribit/main");
  rig.up.erase("a1");
  rig.pass(200ms);
  CHECK(rig.on("a1") == 2);
  rig.starts = false;
  rig.pass(300ms);
  rig.starts = true;
  rig.pass(2s);
  THEN("others have its connections soon, and its share only after its lease") {
    CHECK(
        (rig.told(happened::replaced) == 2 && rig.told(happened::degraded) == 1 && rig.told(happened::recovered) == 1));
    CHECK(lost.share_of("deribit/main") == share);
    rig.pass(1s);
    CHECK(lost.share_of("deribit/main") == session::floor_of(share));
    CHECK(rig.state.tables().free_of("deribit/main") < 5);
  }
  THEN("what nobody has room for is told once, with the reasons") {
    rig.up.erase("b1");
    rig.pass(20s);
    CHECK(rig.told(happened::replacement_failed) == 2);
    CHECK(rig.row("q-2").hindrance.find("c1 has as many") != std::string::npos);
  }
  THEN("it gets one back when it has been there for a while") {
    rig.join({"a1"});
    rig.pass(9s);
    CHECK(rig.on("a1") == 0);
    rig.pass(60s);
    CHECK((rig.on("a1") == 1 && rig.told(happened::moved) == 1));
  }
}

SCENARIO("a connection that is live nowhere is moved less and less often") {
  pool_rig rig;
  rig.spec.count = 1;
  rig.starts = false;
  rig.join({"a1", "b1"});
  rig.pass(10min, 500ms);
  CHECK(rig.told(happened::replacement_failed) == 5);
}

SCENARIO("the version of a pool that most nodes have counts") {
  pool_rig rig;
  rig.join({"a1", "b1", "c1"});
  rig.pass(1s);
  rig.write("q-4", rig.order("x"));
  rig.spec.count = 2;
  rig.spec.version = 2;
  rig.join({"a1"});
  rig.pass(20s);
  CHECK((rig.on("") == 4 && rig.state.tables().spec_named("q")->count == 4));
  THEN("a smaller one keeps the connections that have orders") {
    rig.join({"b1"});
    rig.pass(2s);
    CHECK((rig.on("") == 3 && rig.row("q-3").node.empty()));
  }
  THEN("one of another account does not, while an order lives") {
    rig.spec.identity = rig.spec.version = 3;
    rig.join({"a1", "b1", "c1"});
    rig.pass(2s);
    CHECK(rig.on("") == 0);
  }
}

SCENARIO("a second pool with the key of the first is taken up under the same account only") {
  for (const std::string account : {"deribit/main", "other-address/main"}) {
    pool_rig rig;
    auto second = rig.spec;
    second.name = "r";
    second.account = account;
    rig.up["a1"].reaches = {{"deribit", 2'000, 100}};
    rig.apply({"a1", 1, 1, 0, false, {command::enrol{"a", "a1", {rig.spec, second}}}});
    rig.pass(1s);
    CHECK(rig.state.tables().pools.contains("r") == (account == rig.spec.account));
  }
}

SCENARIO("a connection whose block was lost is swept before it is retired") {
  pool_rig rig;
  rig.join({"a1"});
  rig.pass(1s);
  rig.say("a1", command::connection_report{.connection = "q-4", .epoch = 1, .block = {1, 2, {"BTC"}}});
  rig.spec.version = rig.spec.count = 3;
  rig.starts = false;
  rig.join({"a1"});
  rig.pass(1s);
  CHECK((rig.row("q-4").node == "a1" && rig.row("q-4").unswept.lacks_keys()));
  rig.starts = true;
  rig.pass(1s);
  CHECK((rig.row("q-4").node.empty() && rig.row("q-4").unswept.instruments.empty()));
}

SCENARIO("where orders outlive their node, the stated time is that of adopting them") {
  pool_rig rig;
  rig.spec.count = 2;
  rig.join({"a1", "b1"});
  rig.pass(2s);
  for (int i = 0; i < 120; ++i)
    rig.write("q-1", pool_rig::order(std::to_string(i)));
  const auto bounds = [&rig](const venue_terms& terms) {
    return bounds_of(rig.state, rig.seen, rig.spec, {"a1"}, terms).value();
  };
  const venue_terms adopting{10'000, {9, 50}, true, 8'000};
  CHECK(bounds({}).at_rest.live_again > 10s);
  CHECK(bounds(adopting).at_rest.live_again < 500ms);
  CHECK(bounds(adopting).at_rest.proven > bounds({10'000, {9, 0}, true, 8'000}).at_rest.proven); // two more pages
  CHECK(bounds(adopting).at_worst.proven > 13s);                                                 // a lease and the lag
}

SCENARIO("where a cancel timer may fire before the new owner has started, the stated time is that of placing again") {
  pool_rig rig;
  rig.spec.count = 2;
  rig.join({"a1", "b1"});
  rig.pass(2s);
  for (int i = 0; i < 120; ++i)
    rig.write("q-1", pool_rig::order(std::to_string(i)));
  const auto bounds = [&rig](std::chrono::milliseconds cancel_after) {
    return bounds_of(rig.state, rig.seen, rig.spec, {"a1"}, {10'000, {9, 50}, true, 8'000, cancel_after}).value();
  };
  CHECK(bounds(120s).at_worst.live_again == bounds(0s).at_worst.live_again);
  CHECK(bounds(10s).at_rest.live_again == bounds(0s).at_rest.live_again);
  CHECK(bounds(10s).at_worst.live_again > bounds(0s).at_worst.live_again + 10s);
}

SCENARIO("the stated time grows by what the heir's share pays for an order") {
  pool_rig rig;
  rig.spec.count = 2;
  rig.join({"a1", "b1"});
  rig.pass(2s);
  const auto bound_with = [&](int more) {
    while (more-- > 0)
      rig.write("q-1", rig.order(std::to_string(rig.state.tables().applied)));
    return bounds_of(rig.state, rig.seen, rig.spec, {"a1"}).value().at_rest.live_again;
  };
  CHECK(bound_with(6) < 500ms);
  const auto before = bound_with(1);
  CHECK((bound_with(4) - before) / 100ms == 20); // half of four a second
  const auto late = bound_with(20);
  CHECK((bound_with(18) - late) / 1s == 5); // all but the floor of the lost one
  CHECK_FALSE(bounds_of(rig.state, rig.seen, rig.spec, {"a1", "b1"}));
}

SCENARIO("the stated time counts a query for each page of an instrument's orders, not for each order") {
  const auto proven_with = [](int instruments) {
    pool_rig rig;
    rig.spec.count = 2;
    rig.join({"a1", "b1"});
    rig.pass(2s);
    for (int each = 0; each < 1'300; ++each) {
      auto order = rig.order(std::to_string(each));
      order.terms.instrument = std::to_string(each % instruments);
      rig.write("q-1", order);
    }
    return bounds_of(rig.state, rig.seen, rig.spec, {"a1"}).value().at_rest.proven;
  };
  CHECK(proven_with(1) < 1s);
  CHECK(proven_with(650) / 10s == 8); // 1,300 queries of 500 credits, at nine tenths of 8,000 a second
}

} // namespace cafnode::pool
