#include "bench/foresight_bench.hpp"

#include "actors/pool/forecast/evacuation_policy.hpp"
#include "actors/pool/topology/topology_plan.hpp"
#include "bench/contest.hpp"
#include "bench/health_week.hpp"

#include <algorithm>
#include <ctime>

namespace cafnode::bench {

namespace {

constexpr std::int64_t lead_min_s = 3; // for the report and the move

/// Counts what came of one contestant's evacuations.
class evacuation_score {
public:
  void evacuate(const health_week& week, std::size_t node, pool::trend_kind kind) {
    const auto& fault = week.fault();
    const bool is_right = fault.node == node && fault.kind == kind && week.now_s() >= fault.begins_s;
    false_alarms_ += is_right ? 0 : 1;
    if (is_right && !evacuated_s_)
      evacuated_s_ = week.now_s();
  }

  void fail(const slow_fault& fault) {
    ++faults_;
    orders_ += static_cast<double>(fault.orders);
    if (const auto at_s = std::exchange(evacuated_s_, std::nullopt); at_s && fault.fails_s - *at_s >= lead_min_s) {
      leads_s_.push_back(static_cast<double>(fault.fails_s - *at_s));
      orders_saved_ += static_cast<double>(fault.orders);
    }
  }

  void end_week() { evacuated_s_.reset(); }

  [[nodiscard]] figures result() {
    require(!leads_s_.empty(), "no fault was foreseen");
    std::ranges::sort(leads_s_);
    const auto hits = static_cast<double>(leads_s_.size());
    return {{"recall", hits / faults_},
            {"precision", hits / (hits + false_alarms_)},
            {"lead_p50_s", leads_s_[leads_s_.size() / 2]},
            {"lead_p10_s", leads_s_[leads_s_.size() / 10]},
            {"faults", faults_},
            {"false_alarms", false_alarms_},
            {"orders_at_risk", orders_},
            {"orders_saved", orders_saved_}};
  }

private:
  std::optional<std::int64_t> evacuated_s_; // for the fault under way
  std::vector<double> leads_s_;
  double faults_ = 0;
  double false_alarms_ = 0;
  double orders_ = 0;
  double orders_saved_ = 0;
};

/// The product's classes, with `predict: act`.
class forecast_contestant {
public:
  void look(const health_week& week, evacuation_score& score) {
    const base::time_point now{std::chrono::seconds{week.now_s()}};
    std::array<pool::reporting_node, health_week::nodes> reports{};
    for (std::size_t node = 0; auto& each : nodes_) {
      each.trends.add(week.measured(node), now);
      each.outlook.forecasts = each.trends.forecasts();
      reports[node] = {names[node], each.run, &each.outlook};
      ++node;
    }
    const auto begun = policy_.begun();
    policy_.look(reports, now);
    for (std::size_t node = 0; auto& each : nodes_) {
      const auto* cause = policy_.cause_to_leave(names[node], "quotes", "deribit");
      // A node that was evacuated in vain is still empty when a real fault follows at once.
      if (const bool was_leaving = std::exchange(each.is_leaving, cause != nullptr);
          cause != nullptr && !was_leaving && (policy_.begun() != begun || is_failing(week, node, *cause)))
        score.evacuate(week, node, cause->kind);
      ++node;
    }
  }

  void restart(std::size_t node) { nodes_[node] = {.run = nodes_[node].run + 1}; }

private:
  static constexpr std::array<std::string_view, health_week::nodes> names{"node-1", "node-2", "node-3"};

  struct member {
    std::uint64_t run = 0;
    pool::forecaster trends{};
    pool::node_outlook outlook{{}, {"quotes"}};
    bool is_leaving = false;
  };

  static bool is_failing(const health_week& week, std::size_t node, const pool::forecast& cause) {
    return week.fault().node == node && week.fault().kind == cause.kind && week.now_s() >= week.fault().begins_s;
  }

  std::array<member, health_week::nodes> nodes_{};
  pool::evacuation_policy policy_;
};

/// Evacuates after 10 s above 90 % of a limit, and not again for the same measurement within ten minutes.
class threshold_contestant {
public:
  void look(const health_week& week, evacuation_score& score) {
    for (std::size_t node = 0; node < health_week::nodes; ++node)
      for (const auto& each : week.measured(node)) {
        auto& [above_s, rests_until_s] = states_[node][static_cast<std::size_t>(each.kind)];
        above_s = each.value > pool::limit_of(each.kind) / 10 * 9 ? above_s + 1 : 0;
        if (above_s >= 10 && std::exchange(rests_until_s, week.now_s() + 600) <= week.now_s())
          score.evacuate(week, node, each.kind);
      }
  }

  void restart(std::size_t node) { states_[node] = {}; }

private:
  std::array<std::array<std::pair<std::int64_t, std::int64_t>, health_week::kinds>, health_week::nodes> states_{};
};

bench_case forecast_case(const foresight_options& options) {
  evacuation_score ours, plain;
  for (std::size_t number = 0; number < options.weeks; ++number) {
    progress("weeks", number, options.weeks);
    forecast_contestant forecasts;
    threshold_contestant threshold;
    for (health_week week{options.first_seed + number}; week.now_s() < health_week::seconds;) {
      week.advance();
      forecasts.look(week, ours);
      threshold.look(week, plain);
      if (const auto& fault = week.fault(); week.now_s() == fault.fails_s) {
        ours.fail(fault);
        plain.fail(fault);
        forecasts.restart(fault.node);
        threshold.restart(fault.node);
      }
    }
    ours.end_week();
    plain.end_week();
  }
  return {"forecast",
          ours.result(),
          {{"threshold", plain.result()}},
          {},
          {{{}, "recall", 0.9, true}, {{}, "precision", 0.9, true}}};
}

/// Five regions of three nodes, and ten pools of 100 connections on four exchanges, dealt out evenly.
pool::topology_problem large_topology(std::uint64_t seed) {
  constexpr std::size_t nodes = 15, pools = 10, regions = 5;
  base::rng chance{seed};
  pool::topology_problem made;
  made.trips_us.assign(nodes, std::vector<std::int64_t>(nodes));
  made.gain_min_us = 500;
  for (std::size_t node = 0; node < nodes; ++node) {
    made.nodes.push_back({node % regions, node});
    made.voters.push_back(node < 3);
    for (std::size_t other = 0; other < node; ++other)
      made.trips_us[node][other] = made.trips_us[other][node] =
          node % regions == other % regions ? chance.between(200, 2'000) : chance.between(10'000, 240'000);
  }
  for (std::size_t number = 0; number < pools; ++number) {
    auto& pool = made.pools.emplace_back(
        pool::topology_pool{number % 4, static_cast<conf::pool_balance>(number % 3), 30, chance.between(0, 1)});
    for (std::size_t node = 0; node < nodes; ++node)
      pool.sites.push_back({number < 4 ? chance.between(1'000, 240'000) : made.pools[number % 4].sites[node].latency_us,
                            100, (node + number) % 3 == 0 ? 6U : 7U});
  }
  return made;
}

bench_case topology_case() {
  std::vector<double> times_ms;
  double gain = 0;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const auto problem = large_topology(seed);
    const auto began = std::clock(); // processor time: other work on this machine does not count
    const auto plan = pool::plan_topology(problem);
    times_ms.push_back(1000 * static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC);
    require(!plan.moves.empty() && plan.planned_us < plan.now_us, "a plan gains nothing over an even spread");
    gain += 10 * (1 - static_cast<double>(plan.planned_us) / static_cast<double>(plan.now_us));
  }
  std::ranges::sort(times_ms);
  return {"topology",
          {{"p50_ms", times_ms[5]}, {"max_ms", times_ms.back()}, {"gain_percent", gain}},
          {},
          {},
          {{{}, "max_ms", 1'000}}};
}

} // namespace

report run_foresight(const foresight_options& options) {
  report out{"foresight", {}, {"the faults and the latencies are simulated"}};
  for (const auto& name : options.cases) {
    progress(name);
    out.cases.push_back(name == "forecast" ? forecast_case(options) : topology_case());
  }
  return out;
}

} // namespace cafnode::bench
