#pragma once

#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/simulation_run.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace cafnode::chaos {

/// One connection, and one order at 3 s. A distance below zero trades at once.
inline run_plan one_order(conf::venue venue, std::int64_t ticks_away, std::vector<planned_fault> faults) {
  using namespace std::chrono_literals;
  run_plan plan;
  plan.seed = 1;
  plan.size = {.connections = 1, .span = 30s, .venue = venue};
  plan.world.venue = venue;
  plan.world.orders_per_second = simulated(venue).lowest_tier;
  plan.world.query_lag = 2s;
  plan.world.exchange_settings = R"({"step_ms":50})";
  plan.world.nodes.emplace_back().connections.push_back({"c0"});
  plan.operations = {{.at = 3s, .ticks_away = ticks_away, .amount = base::numeric::parse("10").value()}};
  plan.faults = std::move(faults);
  return plan;
}

/// The same with a resting order, under a cancel timer of 10 s.
inline run_plan one_timed_order(conf::venue venue, std::vector<planned_fault> faults) {
  auto plan = one_order(venue, 1000, std::move(faults));
  plan.world.cancel_after = std::chrono::seconds{10};
  plan.world.is_exclusive = true;
  return plan;
}

/// The engine takes the order 12 s late, and its answer is lost. `settings` are members of a JSON object.
inline run_plan held_order(conf::venue venue, std::int64_t ticks_away, const std::string& settings) {
  using namespace std::chrono_literals;
  auto plan = one_order(
      venue, ticks_away,
      {{2900ms, {"exchange_hold_orders", "", {{"ms", "12000"}}, 1s}}, {2900ms, {"exchange_drop_acks", "", {}, 1s}}});
  plan.world.exchange_settings = R"({"step_ms":50,)" + settings + "}";
  return plan;
}

inline written_life clean_run(const run_plan& plan) {
  auto run = simulate(plan);
  for (const auto& each : check_run(run).violations)
    FAIL_CHECK(to_text(each));
  return std::move(run.written);
}

/// Events of this kind whose cause has the text.
inline std::ptrdiff_t times_told(const written_life& run, std::string_view kind, std::string_view text = {}) {
  return std::ranges::count_if(run.told.events, [kind, text](const told_event& each) {
    return each.what.kind == kind && each.what.cause.find(text) != std::string::npos;
  });
}

inline std::ptrdiff_t live_orders(const written_life& run) {
  return std::ranges::count_if(run.exchange.orders, [](const auto& each) { return each.second.lives(); });
}

} // namespace cafnode::chaos
