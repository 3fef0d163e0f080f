// Requests that arrive long after they were sent, and a clock that is set, each as a fixed plan for a whole node.
#include "chaos/driver/mutant.hpp"
#include "tests/chaos/report_rig.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::chaos;
using namespace std::chrono_literals;

namespace {

// Drawn runs reach these once in a hundred runs or less.
constexpr auto slot_freed = driver::mutant{"lost_order_frees_slot", "actors/session/endpoint_budget.cpp",
                                           "counts an order without an answer as if it had arrived"};
constexpr auto dial_freed = driver::mutant{"dial_counted_when_sent", "actors/egress/address_table.cpp",
                                           "counts a dial through a proxy from when it began"};
constexpr auto step_ignored = driver::mutant{"clock_step_taken_for_delay", "actors/orders/exchange_clock.cpp",
                                             "takes a clock that was set back for a slow answer"};
constexpr auto step_unshared = driver::mutant{"clock_step_not_shared", "actors/session/time_sharer.cpp",
                                              "leaves each connection to find out alone that a clock was set back"};
constexpr auto guessed_deadline = driver::mutant{"failed_renewal_is_deadline", "actors/venues/binance/countdown.cpp",
                                                 "expects the countdown to fire after a renewal that has failed"};
constexpr auto edit_given_up =
    driver::mutant{"edit_given_up_by_time", "actors/orders/errand.cpp", "gives up an edit in doubt without a marker"};
constexpr auto dials_unqueued = driver::mutant{"egress_dials_unqueued", "actors/egress/address_budget.cpp",
                                               "lets checks and set-ups take each other's requests at an address"};

void add_orders(run_plan& plan, std::chrono::microseconds at, std::size_t count) {
  auto order = plan.operations.front();
  order.at = at;
  plan.operations.insert(plan.operations.end(), count, order);
}

void give_six_connections(run_plan& plan) {
  plan.size.connections = 6;
  for (std::size_t index = 1; index < plan.size.connections; ++index)
    plan.world.nodes.front().connections.push_back({connection_name(index)});
}

bool breaks_with(run_plan plan, const driver::mutant& bug, std::string_view rule) {
  plan.mutant = bug.name;
  auto run = simulate(plan);
  return std::ranges::any_of(check_run(run).violations,
                             [rule](const violation& each) { return each.rule == rule && each.stands(); });
}

} // namespace

SCENARIO("on Bybit, orders that a stalled link delivers late pass no rate limit beside newer orders") {
  // One such fault may spare the socket of orders.
  auto plan = one_order(conf::venue::bybit, 1000, std::vector(6, planned_fault{4900ms, {"hold_link", "", {}, 4600ms}}));
  add_orders(plan, 5s, 8);
  add_orders(plan, 9400ms, 8);
  CHECK(clean_run(plan).exchange.too_many_us.empty());
  CHECK(breaks_with(plan, slot_freed, "too_many_requests"));
}

SCENARIO("on OKX, dials that a stalled proxy delivers late pass no rate limit") {
  auto plan = one_order(conf::venue::okx, 1000, {{2100ms, {"cut_link", ""}}});
  give_six_connections(plan);
  plan.world.proxies = {.proxies = {{"proxy-1", "192.0.2.1"}},
                        .share = {40, 40, 200},
                        .check_every = 30s,
                        .faults = {{.at = 2s, .kind = proxy_fault_kind::stall, .lasts = 8s}}};
  const auto refused_dials = [&plan] {
    return std::ranges::count(simulate(plan).written.exchange.too_many_methods, "upgrade");
  };
  CHECK(refused_dials() == 0);
  plan.mutant = dial_freed.name;
  CHECK(refused_dials() > 0);
}

SCENARIO("on Binance, connections behind one narrow proxy dial in turn, so that none loses its set-up") {
  auto plan = one_order(conf::venue::binance, 1000, {{20s, {"cut_link", "all"}}});
  give_six_connections(plan);
  plan.world.proxies = {.proxies = {{"proxy-1", "192.0.2.1"}}, .share = {40, 5, 10}, .check_every = 1s};
  const auto run = simulate(plan);
  CHECK(times_told(run.written, "link_closed") <= 2); // by the cut, and by the ban of each run with proxies
  // A step of the set-up that finds no room fails, and is tried again on the same socket.
  plan.mutant = dials_unqueued.name;
  CHECK(2 * times_told(simulate(plan).written, "upkeep_failed") > 3 * times_told(run.written, "upkeep_failed"));
}

SCENARIO("after the exchange's clock is set back, only the orders before its next answer have a wrong deadline") {
  for (const auto venue : {conf::venue::bybit, conf::venue::okx, conf::venue::binance}) {
    CAPTURE(conf::word_of(venue));
    auto plan = one_order(venue, 1000, {{4900ms, {"exchange_clock_offset", "", {{"ms", "-3000"}}, 5s}}});
    for (const auto at : {5s, 6s})
      add_orders(plan, at, 1);
    auto run = simulate(plan);
    for (const auto& each : check_run(run).violations)
      CHECK_MESSAGE(each.at_us < 6 * log_second, to_text(each));
    CHECK(breaks_with(plan, step_ignored, "placed_late"));
  }
}

SCENARIO("a connection learns from another one that the exchange's clock was set back") {
  for (const auto venue : {conf::venue::bybit, conf::venue::okx, conf::venue::binance}) {
    for (const auto* step_ms : {"-3000", "-7000"}) { // the second is longer than an order is valid
      CAPTURE(conf::word_of(venue));
      CAPTURE(std::string{step_ms});
      auto plan = one_order(venue, 1000, {{9900ms, {"exchange_clock_offset", "", {{"ms", step_ms}}, 5s}}});
      plan.size.connections = 2;
      plan.world.nodes.front().connections.push_back({connection_name(1)});
      for (const auto at : {10'000ms, 10'600ms})
        add_orders(plan, at, 1);
      plan.operations.back().connection = 1;
      auto run = simulate(plan);
      for (const auto& each : check_run(run).violations)
        CHECK_MESSAGE(each.at_us < 10'600'000, to_text(each));
      CHECK(std::ranges::any_of(run.written.exchange.orders,
                                [](const auto& each) { return each.second.placed_us >= 10'600'000; }));
      CHECK(breaks_with(plan, step_unshared, "placed_late"));
    }
  }
}

SCENARIO("on Binance, a person's cancel holds at the time that a failed renewal would have set") {
  // The countdown is due at 13 s, and late. The renewal at 6.3 s fails.
  const auto plan = one_timed_order(conf::venue::binance, {{4s, {"exchange_http_error", "", {}, 14s}},
                                                           {4s, {"exchange_late_cod", "", {{"ms", "6000"}}, 16s}},
                                                           {16'800ms, {"others_cancel", ""}}});
  const auto run = clean_run(plan);
  CHECK(run.exchange.orders.size() == 1);
  CHECK(times_told(run, "order_alarm", "cancelled unasked") == 1);
  CHECK(breaks_with(plan, guessed_deadline, "cancel_overruled"));
}

SCENARIO("an edit stays in doubt while the lists lag, also long after its deadline and across a restart") {
  constexpr std::int64_t lag_ends_us = 20'900'000;
  const auto settled_us = [](const written_life& run) {
    const auto told = std::ranges::find_if(run.told.events, [](const told_event& each) {
      return each.at_us > 6 * log_second && each.what.kind == "order_changed";
    });
    REQUIRE(told != run.told.events.end());
    return told->at_us;
  };
  for (const auto venue : {conf::venue::bybit, conf::venue::okx, conf::venue::binance}) {
    CAPTURE(conf::word_of(venue));
    auto plan = one_order(venue, 1000,
                          {{5900ms, {"exchange_query_lag", "", {{"ms", "15000"}}, 15s}},
                           {5900ms, {"exchange_lose_events", "", {}, 1s}},
                           {5900ms, {"exchange_drop_acks", "", {}, 1s}},
                           {17s, {"kill_node", "", {}, 100ms}}});
    plan.world.is_exclusive = true;
    plan.operations.push_back(
        {.at = 6s, .act = user_act::edit, .ticks_away = 1100, .amount = {}, .keeps_amount = true});
    const auto run = simulate(plan).written;
    REQUIRE(run.exchange.count("order_edited") == 1);
    CHECK(settled_us(run) >= lag_ends_us);
    CHECK(times_told(run, "order_alarm") == 0);
    plan.mutant = edit_given_up.name;
    CHECK(settled_us(simulate(plan).written) < lag_ends_us);
  }
}
