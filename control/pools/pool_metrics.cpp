#include "control/pools/pool_metrics.hpp"

#include "actors/pool/plan/cancel_bound.hpp"
#include "actors/pool/plan/node_selector.hpp"
#include "control/pools/hedge_summary.hpp"
#include "control/pools/pool_summary.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/observe/metric_names.hpp"

namespace cafnode::control {

namespace {

/// Readings that are taken under the lock of the pools, and registered after it: a scrape takes the two locks in the
/// opposite order.
class reading_list {
public:
  void add(const observe::metric_spec& spec, std::vector<std::string> labels, double value) {
    values_.emplace_back(&spec, std::move(labels), value);
  }

  void add(const observe::metric_spec& spec, std::vector<std::string> labels, observe::histogram_figures figures) {
    histograms_.emplace_back(&spec, std::move(labels), std::move(figures));
  }

  void register_at(observe::registry& to) const {
    for (const auto& [spec, labels, value] : values_)
      to.add_reading(*spec, labels, [kept = value] { return kept; });
    for (const auto& [spec, labels, figures] : histograms_)
      to.add_histogram_reading(*spec, labels, [kept = figures] { return kept; });
  }

private:
  template<class Value>
  using rows = std::vector<std::tuple<const observe::metric_spec*, std::vector<std::string>, Value>>;

  rows<double> values_;
  rows<observe::histogram_figures> histograms_;
};

/// A rule and the one that it has replaced count together where their instruments are the same.
void add_hedge_readings(reading_list& to, const pool::hedge_tables& hedges, const std::string& pool) {
  constexpr std::array states{"owed", "open", "hedged"};

  struct sums {
    std::array<double, states.size()> amounts{};
    bool is_stuck = false;
  };

  std::map<std::pair<std::string, std::string>, sums> all;
  for (const auto& row : hedges.rows) {
    if (row.pool != pool)
      continue;
    auto& sum = all[{row.rule.instrument, row.rule.to_pool + "/" + row.rule.to_instrument}];
    for (std::size_t state = 0; const auto amount : {row.owed, open_amount_of(row), row.hedged})
      sum.amounts.at(state++) += static_cast<double>(static_cast<long double>(amount.units()) / base::numeric::one);
    sum.is_stuck = sum.is_stuck || !row.alarm.empty();
  }
  for (const auto& [ends, sum] : all) {
    for (std::size_t state = 0; state < states.size(); ++state)
      to.add(observe::metric::pool_hedge, {pool, ends.first, ends.second, states.at(state)}, sum.amounts.at(state));
    to.add(observe::metric::pool_hedge_stuck, {pool, ends.first, ends.second}, sum.is_stuck ? 1.0 : 0.0);
  }
}

void add_forecast_readings(reading_list& to, const pool::pool_tables& tables, const pool::pool_spec& pool) {
  for (const auto& [node, row] : tables.nodes)
    for (const auto& each : row.said.outlook.forecasts)
      if (!row.has_lapsed && each.concerns(pool.exchange))
        to.add(observe::metric::pool_forecast, {pool.name, node, std::string{word_of(each.kind)}},
               static_cast<double>(each.seconds_left));
}

void add_cancel_readings(reading_list& to, const pool::pool_picture& picture, const pool::pool_spec& pool) {
  using seconds = std::chrono::duration<double>;
  const seconds bound = pool::cancel_bound(picture.state, pool, picture.terms_of(pool.name));
  to.add(observe::metric::pool_cancel_bound, {pool.name}, bound.count());
  const pool::cancel_times none;
  const auto* found = pool::row_of(picture.cancels_timed, pool.name);
  const auto& times = found != nullptr ? *found : none;
  to.add(observe::metric::pool_cancels_overdue, {pool.name}, static_cast<double>(times.overdue()));
  const observe::histogram_figures gone{{times.counts().begin(), times.counts().end()}, seconds{times.sum()}.count()};
  to.add(observe::metric::pool_cancel, {pool.name}, gone);
}

} // namespace

void renew_pool_metrics(observe::registry& to, const node_views& views) {
  namespace metric = observe::metric;
  to.forget_readings({&metric::pool_connections, &metric::pool_response, &metric::pool_bound, &metric::pool_fitness,
                      &metric::pool_hedge, &metric::pool_hedge_stuck, &metric::pool_forecast, &metric::pool_cancel,
                      &metric::pool_cancel_bound, &metric::pool_cancels_overdue});
  const auto log = views.master->latest();
  reading_list readings;
  views.pools->read([&](const pool::pool_picture& picture) {
    for (const auto& [name, pool] : picture.tables().pools) {
      const auto put = [&readings, &name = name](const observe::metric_spec& spec, const std::string& label,
                                                 double value) {
        readings.add(spec, {name, label}, value);
      };
      add_cancel_readings(readings, picture, pool.spec); // also without a master
      const auto how = health_of(picture, pool, views.clock->now().steady);
      if (how.state == "unknown" || how.total == 0)
        continue;
      add_hedge_readings(readings, picture.tables().hedges, name);
      add_forecast_readings(readings, picture.tables(), pool.spec);
      put(metric::pool_connections, "total", how.total);
      put(metric::pool_connections, "healthy", how.healthy);
      put(metric::pool_connections, "failed", how.total - how.healthy);
      put(metric::pool_response, "avg", how.mean_us / 1e6);
      put(metric::pool_response, "p99", how.p99_us / 1e6);
      double proven = 0, live_again = 0;
      for (const auto& each : losses_of(picture, pool.spec, log)) {
        using seconds = std::chrono::duration<double>;
        proven = each.bounds ? std::max(proven, seconds{each.bounds->at_worst.proven}.count()) : HUGE_VAL;
        live_again = each.bounds ? std::max(live_again, seconds{each.bounds->at_worst.live_again}.count()) : HUGE_VAL;
      }
      put(metric::pool_bound, "proven", proven);
      put(metric::pool_bound, "live_again", live_again);
      const pool::node_selector nodes{picture.tables(), picture.seen, pool.spec};
      for (const auto& each : nodes.all())
        put(metric::pool_fitness, each.node, each.veto.empty() ? std::exp(each.fit.log) : 0);
    }
  });
  readings.register_at(to);
}

} // namespace cafnode::control
