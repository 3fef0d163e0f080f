#include "chaos/proxies/proxy_checker.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>

namespace cafnode::chaos {

namespace {

/// A run that keeps every rule: c0 waits out a ban of 5 s, and then leaves a drained proxy with its order.
struct clean_proxy_run {
  clean_proxy_run() {
    dial("node-1", "c0", 1, 1, 2).ban_us = 5 * log_second;
    dial("node-1", "c0", 1, 8, 11).session = 7;
    dial("node-1", "c0", 2, 11, 20);
    history.drains.push_back({"proxy-1", 10 * log_second, 13 * log_second});
    order().label = "c0.000000001.1.0.1.abcd";
    order().connection = 7;
    order().placed_us = 9 * log_second;
  }

  /// Keeps the dials in the order of time.
  dial_record& dial(std::string node, std::string connection, int proxy, std::int64_t from_s, std::int64_t to_s) {
    const auto number = std::to_string(proxy);
    const auto from_us = from_s * log_second;
    const auto at = std::ranges::upper_bound(history.dials, from_us, {}, &dial_record::from_us);
    return *history.dials.insert(at, {{std::move(node), std::move(connection)},
                                      proxy == 0 ? "" : "proxy-" + number,
                                      "192.0.2." + number,
                                      from_us,
                                      to_s * log_second,
                                      {from_us}});
  }

  logged_order& order() { return exchange.orders["1"]; }

  [[nodiscard]] std::string broken() const {
    std::string rules;
    for (const auto& each : check_proxies(history, {2, 1, 3}, exchange).violations)
      if (each.stands())
        rules += (rules.empty() ? "" : " ") + each.rule;
    return rules;
  }

  proxy_history history;
  exchange_story exchange;
};

} // namespace

TEST_CASE("a direct dial is found, and so is an order that no proxy has carried") {
  clean_proxy_run run;
  CHECK(run.broken().empty());
  SUBCASE("a dial") {
    run.dial("node-1", "", 0, 15, 16);
  }
  SUBCASE("an order") {
    (run.exchange.orders["2"] = run.order()).connection = 99;
  }
  CHECK(run.broken() == "egress_direct");
}

TEST_CASE("the share of an address holds for all nodes together") {
  clean_proxy_run run;
  run.dial("node-2", "", 2, 12, 14).requests_us.assign(3, 13 * log_second);
  run.dial("node-3", "", 2, 14, 15);
  CHECK(run.broken().empty());
  SUBCASE("sockets") {
    run.dial("node-3", "", 2, 12, 13).requests_us.clear();
    CHECK(run.broken() == "egress_sockets");
  }
  SUBCASE("requests") {
    run.history.dials.back().requests_us.push_back(14 * log_second);
    CHECK(run.broken() == "egress_requests");
  }
}

TEST_CASE("a ban binds whoever must know of it") {
  clean_proxy_run run;
  SUBCASE("the connection, on any address") {
    run.dial("node-1", "c0", 2, 4, 5);
    CHECK(run.broken() == "egress_ban_evaded");
  }
  SUBCASE("its node, after a restart too, unless the disk has failed") {
    run.dial("node-1", "", 1, 5, 6);
    CHECK(run.broken() == "egress_ban_ignored");
    run.history.process_ends_us.emplace("node-1", 4 * log_second);
    CHECK(run.broken() == "egress_ban_ignored");
    run.history.disk_faults.push_back({0, 3 * log_second});
    CHECK(run.broken().empty());
  }
  SUBCASE("other nodes, to its last second") {
    run.dial("node-2", "", 1, 6, 8).from_us += 900'000;
    CHECK(run.broken() == "egress_ban_ignored");
  }
  SUBCASE("other nodes of a healthy cluster, a little later") {
    run.dial("node-2", "", 1, 3, 4);
    CHECK(run.broken().empty());
    run.dial("node-2", "", 1, 5, 6).from_us += 1;
    CHECK(run.broken() == "egress_ban_ignored");
  }
}

TEST_CASE("a drain moves a session and cancels nothing") {
  clean_proxy_run run;
  SUBCASE("cancelled") {
    run.order().over_us = 11 * log_second;
    run.order().reason = "cancel_on_disconnect";
    CHECK(run.broken() == "egress_move_cancelled");
  }
  SUBCASE("an order that ends with its session is cancelled before its user asks for that") {
    auto& drain = run.history.drains.front();
    drain.has_session_orders = true;
    run.order().over_us = 11 * log_second;
    run.order().end = "cancelled";
    CHECK(run.broken() == "egress_move_cancelled");
    drain.waits_from_us = drain.from_us;
    drain.waits_to_us = run.order().over_us - 1;
    CHECK(run.broken().empty());
    run.history.dials.at(1).to_us = 12 * log_second + 1;
    CHECK(run.broken() == "egress_drain_ignored");
  }
  SUBCASE("not moved") {
    run.history.dials.at(1).to_us = -1;
    CHECK(run.broken() == "egress_drain_ignored");
  }
}

TEST_CASE("a rule with nothing to check fails the run") {
  clean_proxy_run run;
  SUBCASE("no ban") {
    run.history.dials.front().ban_us = 0;
  }
  SUBCASE("no drain") {
    run.history.drains.clear();
  }
  SUBCASE("no order") {
    run.exchange.orders.clear();
  }
  CHECK(run.broken() == "egress_unchecked");
}

} // namespace cafnode::chaos
