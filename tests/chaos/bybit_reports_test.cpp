// What other connectors got wrong on exchanges of this kind, each as a fixed plan for a whole node.
#include "tests/chaos/report_rig.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::chaos;
using namespace std::chrono_literals;

SCENARIO("on Bybit, funding is no fill and raises no alarm about the position") {
  const auto run =
      clean_run(one_order(conf::venue::bybit, -200, {{5s, {"exchange_funding", ""}}, {6s, {"cut_link", ""}}}));
  REQUIRE(run.exchange.count("funding_paid") > 0);
  REQUIRE(run.exchange.count("order_filled") > 0);
  CHECK(times_told(run, "fill_seen") == run.exchange.count("order_filled"));
  CHECK(times_told(run, "position_differs") == 0);
}

SCENARIO("on Bybit, the label stops a second order when the lag is beyond the setting") {
  const auto run = clean_run(one_order(conf::venue::bybit, 1000,
                                       {{2900ms, {"exchange_query_lag", "", {{"ms", "20000"}}, 20s}},
                                        {2900ms, {"exchange_lose_events", "", {}, 1s}},
                                        {2900ms, {"exchange_drop_acks", "", {}, 1s}}}));
  CHECK(run.exchange.refused("duplicate_label") > 0);
  CHECK(run.exchange.orders.size() == 1);
  CHECK(times_told(run, "order_alarm") > 0);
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
