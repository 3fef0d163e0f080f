// What other connectors got wrong on exchanges of this kind, each as a fixed plan for a whole node.
#include "chaos/life/life.hpp"
#include "chaos/life/verdict.hpp"

#include <boost/json.hpp>
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <sstream>

using namespace cafnode;
using namespace cafnode::chaos;
using namespace std::chrono_literals;

namespace {

/// One connection, and one order at 3 s. A distance below zero trades at once.
life_plan one_bybit_order(std::int64_t ticks_away, std::vector<planned_fault> faults) {
  life_plan plan;
  plan.seed = 1;
  plan.size = {.connections = 1, .span = 30s, .venue = conf::venue::bybit};
  plan.world.venue = conf::venue::bybit;
  plan.world.orders_per_second = 10;
  plan.world.query_lag = 2s;
  plan.world.exchange_settings = R"({"step_ms":50})";
  plan.world.nodes.emplace_back().connections.push_back({"c0"});
  plan.operations = {{.at = 3s, .ticks_away = ticks_away, .amount = base::decimal::parse("10").value()}};
  plan.faults = std::move(faults);
  return plan;
}

written_life clean_run(const life_plan& plan) {
  auto run = live_through(plan);
  for (const auto& each : verdict_on(run).violations)
    FAIL_CHECK(to_text(each));
  return std::move(run.written);
}

std::ptrdiff_t times_told(const written_life& run, std::string_view kind) {
  return std::ranges::count(run.told.events, kind, [](const told_event& each) { return each.what.kind; });
}

} // namespace

SCENARIO("on Bybit, funding is no fill and raises no alarm about the position") {
  const auto run = clean_run(one_bybit_order(-200, {{5s, {"exchange_funding", ""}}, {6s, {"cut_link", ""}}}));
  REQUIRE(run.exchange.count("funding_paid") > 0);
  REQUIRE(run.exchange.count("order_filled") > 0);
  CHECK(times_told(run, "fill_seen") == run.exchange.count("order_filled"));
  CHECK(times_told(run, "position_differs") == 0);
}

SCENARIO("on Bybit, an order that was signed and then waited past its window is refused, and placed once") {
  const auto run = clean_run(one_bybit_order(1000, {{2900ms, {"exchange_freeze", "", {}, 6s}}}));
  CHECK(run.exchange.refused("timed_out") == 1);
  REQUIRE(run.exchange.orders.size() == 1);
  CHECK(run.exchange.orders.begin()->second.placed_us > 9 * log_second);
}

SCENARIO("on Bybit, a client that stalls does not prolong an order's deadline") {
  const auto run = clean_run(one_bybit_order(1000, {{2990ms, {"freeze_actor", "**/exchange_client", {}, 1s}}}));
  REQUIRE(run.exchange.requests.size() == 1);
  const auto& request = run.exchange.requests.front();
  CHECK(request.at_us > 3'900'000);
  CHECK(request.deadline_ms - base::to_unix_ms(world::beginning.wall) <= 8'050);
}

SCENARIO("on Bybit, an order is not sent again after an unknown answer, even if it filled at once") {
  for (const auto ticks_away : {1000, -200}) {
    const auto run = clean_run(one_bybit_order(ticks_away, {{2900ms, {"exchange_unknown_outcome", "", {}, 1s}}}));
    CHECK(run.exchange.count("outcome_hidden") == 1);
    CHECK(run.exchange.requests.size() == 1);
    CHECK(run.exchange.orders.size() == 1);
  }
}

SCENARIO("on Bybit, the label stops a second order when the lag is beyond the setting") {
  const auto run = clean_run(one_bybit_order(1000, {{2900ms, {"exchange_query_lag", "", {{"ms", "20000"}}, 20s}},
                                                    {2900ms, {"exchange_lose_events", "", {}, 1s}},
                                                    {2900ms, {"exchange_drop_acks", "", {}, 1s}}}));
  CHECK(run.exchange.refused("duplicate_label") > 0);
  CHECK(run.exchange.orders.size() == 1);
  CHECK(times_told(run, "order_alarm") > 0);
}

SCENARIO("on Bybit, a connection subscribes only after its login, and hears of fills after it has dialed again") {
  life run{one_bybit_order(
      1000,
      {{4s, {"exchange_delay", "", {{"ms", "300"}}, 8s}}, {5s, {"exchange_close", ""}}, {15s, {"others_fill", ""}}})};
  run.run();
  std::set<std::int64_t> logged_in;
  std::set<std::int64_t> subscribed;
  std::istringstream audit{run.world().exchange().audit()};
  for (std::string text; std::getline(audit, text);) {
    const auto line = boost::json::parse(text);
    if (line.at("kind") == "authenticated")
      logged_in.insert(line.at("connection").as_int64());
    if (line.at("kind") == "subscribed")
      CHECK(logged_in.contains(*subscribed.insert(line.at("connection").as_int64()).first));
  }
  CHECK(subscribed.size() >= 2);
  const auto told = run.told();
  CHECK(std::ranges::any_of(
      told.events, [](const told_event& each) { return each.what.kind == "fill_seen" && each.at_us < 15'100'000; }));
}

SCENARIO("on Bybit, nothing leaves a banned address, not even after a restart") {
  const auto run = clean_run(one_bybit_order(
      1000, {{4s, {"exchange_ban", "", {}, 10min}}, {5s, {"cut_link", ""}}, {15s, {"kill_node", "", {}, 1s}}}));
  REQUIRE_FALSE(run.exchange.knocks.empty());
  CHECK(run.exchange.knocks.back().at_us < 8 * log_second);
  CHECK(run.exchange.orders.size() == 1);
  CHECK(run.told.looks.back().orders.at(0).is_live);
}

SCENARIO("on Bybit, a refusal for the rate costs no connection") {
  const auto run = clean_run(one_bybit_order(1000, {{2900ms, {"exchange_rate_limit", "", {}, 1s}}}));
  CHECK_FALSE(run.exchange.too_many_us.empty());
  CHECK(times_told(run, "link_closed") == 0);
}
