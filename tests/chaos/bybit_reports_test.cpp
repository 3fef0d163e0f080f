// What other connectors got wrong on exchanges of this kind, each as a fixed plan for a whole node.
#include "chaos/driver/mutant.hpp"
#include "tests/chaos/report_rig.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::chaos;
using namespace std::chrono_literals;

namespace {

// Only an engine that takes an order long after its deadline reaches these, and drawn runs rarely have one.
constexpr auto new_label = driver::mutant{"absent_gets_new_label", "actors/session/gate/order_restorer.cpp",
                                          "sends what was proven absent under a new label"};
constexpr std::array label_refusals{
    driver::mutant{"duplicate_is_refused", "actors/session/gate/in_flight_table.cpp",
                   "takes a label that the exchange has for a refusal"},
    driver::mutant{"bybit_duplicate_is_refusal", "actors/venues/bybit/errors.cpp", "reads 110072 as a refusal"}};

} // namespace

SCENARIO("on Bybit, funding is no fill and raises no alarm about the position") {
  const auto run =
      clean_run(one_order(conf::venue::bybit, -200, {{5s, {"exchange_funding", ""}}, {6s, {"cut_link", ""}}}));
  REQUIRE(run.exchange.count("funding_paid") > 0);
  REQUIRE(run.exchange.count("order_filled") > 0);
  CHECK(times_told(run, "fill_seen") == run.exchange.count("order_filled"));
  CHECK(times_told(run, "position_differs") == 0);
}

SCENARIO("on Bybit, the label stops a second order when the engine takes the first one late") {
  auto plan = held_order(conf::venue::bybit, 1000, R"("cancel_follows_orders":false)");
  const auto run = clean_run(plan);
  CHECK(run.exchange.refused("duplicate_label") > 0);
  CHECK(run.exchange.orders.size() == 1);
  CHECK(times_told(run, "order_alarm", "refused a second one") > 0);
  plan.mutant = new_label.name;
  CHECK(simulate(plan).written.exchange.orders.size() == 2);
  for (const auto& each : label_refusals) {
    plan.mutant = each.name;
    CHECK(times_told(simulate(plan).written, "order_alarm", "refused a second one") == 0);
  }
}

SCENARIO("on Bybit, nothing leaves a banned address, not even after a restart") {
  const auto run = clean_run(
      one_order(conf::venue::bybit, 1000,
                {{4s, {"exchange_ban", "", {}, 10min}}, {5s, {"cut_link", ""}}, {15s, {"kill_node", "", {}, 1s}}}));
  REQUIRE_FALSE(run.exchange.knocks.empty());
  CHECK(run.exchange.knocks.back().at_us < 8 * log_second);
  CHECK(run.exchange.orders.size() == 1);
  CHECK(run.told.looks.back().orders.at(0).is_live);
}

SCENARIO("on Bybit, a refusal for the rate costs no connection") {
  const auto run = clean_run(one_order(conf::venue::bybit, 1000, {{2900ms, {"exchange_rate_limit", "", {}, 1s}}}));
  CHECK_FALSE(run.exchange.too_many_us.empty());
  CHECK(times_told(run, "link_closed") == 0);
}
