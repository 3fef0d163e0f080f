#include "conf/loader.hpp"
#include "control/push/pool_planner.hpp"
#include "tests/actors/pool/pool_rig.hpp"

#include <doctest/doctest.h>

#include <cstdlib>

namespace cafnode::control {

namespace {

/// `exchange` has more keys of the exchange.
conf::node_config config_with(const std::string& entries, const std::string& exchange = {}) {
  ::setenv("S", "secret", 1);
  auto read = conf::load_text(
      "pool.yaml", "apiVersion: caf-node/v1\nkind: Node\nexchanges:\n"
                   "  - {name: d, venue: deribit, url: {host: localhost, port: 1, tls: false}, " +
                       exchange +
                       "auth: {client_id: {from: env, name: PLANNER_ID}, client_secret: {from: env, name: S}},"
                       " connections: [" +
                       entries + "]}\n");
  REQUIRE(read.usable());
  return std::move(read.config);
}

struct planning_rig : pool::pool_rig {
  planning_rig() {
    ::setenv("PLANNER_ID", "a", 1);
    join({"a1", "b1"});
    pass(std::chrono::seconds{3});
  }

  [[nodiscard]] std::vector<planned_pool> plan(const std::string& entries, const std::string& exchange = {}) const {
    const auto before = config_with("{name: q, count: 4, pool: {}}"), after = config_with(entries, exchange);
    return plan_pools({pool::offers_of(before).value(), pool::offers_of(after).value(), conf::diff(before, after)},
                      state, "a1");
  }
};

} // namespace

SCENARIO("only what a session cannot take over renews the connections of a pool") {
  const planning_rig rig;

  struct row {
    const char* entry;
    const char* exchange;
    pool_effect effect;
    bool needs_majority;
  };

  for (const auto& each : {row{"count: 5, pool: {}", "", pool_effect::change, true},
                           row{"count: 4, pool: {strategy: distribute}", "", pool_effect::change, true},
                           row{"count: 4, pool: {}, channels: [ticker.X.100ms]", "", pool_effect::change, false},
                           row{"count: 4, pool: {}", "rate: {use_percent: 50}, ", pool_effect::change, true},
                           row{"count: 4, pool: {}", "orders: {valid_for: 2s}, ", pool_effect::change, false},
                           row{"count: 4, pool: {}", "heartbeat: {interval: 20s}, ", pool_effect::renew, false},
                           row{"count: 4, pool: {durability: global}", "", pool_effect::renew, true}}) {
    CAPTURE(std::string{each.entry} + each.exchange);
    const auto planned = rig.plan(std::string{"{name: q, "} + each.entry + "}", each.exchange).at(0);
    CHECK(planned.effect == each.effect);
    CHECK(planned.needs_majority == each.needs_majority);
    CHECK((planned.connections_here == 2 && !planned.why.empty() && !planned.checks_login));
  }
}

SCENARIO("the plan says that a cancel timer which is switched off fires once more") {
  const planning_rig rig;
  for (const auto venue : {conf::venue::deribit, conf::venue::binance}) {
    auto before = config_with("{name: q, count: 4, pool: {}}");
    before.exchanges.at(0).venue = venue;
    auto after = before;
    after.exchanges.at(0).cancel_on_disconnect = false;
    const auto planned = plan_pools(
        {pool::offers_of(before).value(), pool::offers_of(after).value(), conf::diff(before, after)}, rig.state, "a1");
    CHECK(planned.at(0).why.back().starts_with("but the cancel timer") == (venue == conf::venue::binance));
  }
}

SCENARIO("the plan says what a pool gives up by becoming direct") {
  const auto planned = planning_rig{}.plan("{name: q, count: 4, pool: {durability: direct}}");
  CHECK(planned.at(0).why.back().ends_with("cancelled instead of restored"));
}

SCENARIO("a new pool has its login checked, and leaves the others out of the plan") {
  const auto planned = planning_rig{}.plan("{name: q, count: 4, pool: {}}, {name: r, pool: {}}");
  REQUIRE(planned.size() == 1);
  CHECK((planned[0].name == "r" && planned[0].effect == pool_effect::add && planned[0].checks_login));
}

SCENARIO("orders stand against a removal, and those that end with their session against a logout") {
  planning_rig rig;
  CHECK(rig.plan("{name: r, pool: {}}").at(0).obstacle.empty());
  rig.write("q-1", rig.order("x"));
  CHECK(rig.plan("{name: r, pool: {}}").at(0).obstacle.find("1 live order") != std::string::npos);
  CHECK(rig.plan("{name: q, count: 4, pool: {durability: global}}").at(0).obstacle.empty());
  auto bound = rig.order("y");
  bound.terms.after_loss = orders::after_loss::cancel;
  rig.write("q-1", bound);
  CHECK(rig.plan("{name: q, count: 5, pool: {}}").at(0).obstacle.empty());
  for (const auto* entry :
       {"{name: q, count: 4, pool: {durability: global}}", "{name: q, count: 4, pool: {regions: [c]}}"})
    CHECK(rig.plan(entry).at(0).obstacle.find("after_loss: cancel") != std::string::npos);
}

SCENARIO("a pool takes neither orders nor positions to another category") {
  planning_rig rig;
  const auto in = [](conf::bybit_category category) {
    auto config = config_with("{name: q, count: 4, pool: {}}");
    config.exchanges.at(0).venue = conf::venue::bybit;
    config.exchanges.at(0).bybit.category = category;
    return pool::offers_of(config).value();
  };
  const auto obstacle = [&] {
    return plan_pools({in(conf::bybit_category::linear), in(conf::bybit_category::spot), {}}, rig.state, "a1")
        .at(0)
        .obstacle;
  };
  CHECK(obstacle().empty());
  rig.write("q-1", pool::pool_rig::order("x"));
  CHECK(obstacle().find("another venue or category") != std::string::npos);
  rig.fill("q-1", "x", 100);
  CHECK_FALSE(obstacle().empty());
}

SCENARIO("a client id that was replaced at its source is no part of another change") {
  ::setenv("PLANNER_ID", "a", 1);
  const auto running = pool::offers_of(config_with("{name: q, pool: {}}")).value();
  ::setenv("PLANNER_ID", "b", 1);
  const auto id_of = [&running](const std::string& exchange) {
    return pool::with_ids_of(pool::offers_of(config_with("{name: q, count: 2, pool: {}}", exchange)).value(), running)
        .at(0)
        .client_id;
  };
  CHECK(id_of("") == "a");
  CHECK(id_of("deribit: {scope: x}, ") == "b");
}

SCENARIO("nor does a pool leave its positions to a pool of another name in another category") {
  planning_rig rig;
  const auto in = [](const std::string& name, conf::bybit_category category) {
    auto config = config_with("{name: " + name + ", count: 4, pool: {}}");
    config.exchanges.at(0).venue = conf::venue::bybit;
    config.exchanges.at(0).bybit.category = category;
    return pool::offers_of(config).value();
  };
  const auto obstacle = [&](conf::bybit_category next) {
    return plan_pools({in("q", conf::bybit_category::linear), in("r", next), {}}, rig.state, "a1").at(0).obstacle;
  };
  rig.write("q-1", pool::pool_rig::order("x"));
  rig.fill("q-1", "x", 100);
  auto end = rig.state.order("q", "x").value().latest().report;
  end.state = venues::order_state::filled;
  rig.write("q-1", orders::command::reported{end});
  CHECK(obstacle(conf::bybit_category::linear).empty());
  CHECK(obstacle(conf::bybit_category::spot).find("another venue or category") != std::string::npos);
}

} // namespace cafnode::control
