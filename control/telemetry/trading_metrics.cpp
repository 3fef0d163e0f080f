#include "control/telemetry/trading_metrics.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/risk/account_board.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/venues/refusal_reason.hpp"
#include "control/accounts/risk_shares.hpp"
#include "control/dashboard/dashboard_inputs.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/strategies/strategy_json.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/exact_json/value.hpp"
#include "runtime/observe/metric_names.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace cafnode::control {

namespace {

/// Each series exists from the start, so that an alert on its increase sees the first refusal.
refusal_counters make_refusal_counters(observe::registry& to) {
  refusal_counters all;
  for (unsigned code = 1; code <= std::numeric_limits<std::uint8_t>::max(); ++code) {
    const auto reason = to_string(static_cast<venues::refusal_reason>(code));
    all.emplace(reason, &to.counter_of(observe::metric::order_refusals, {std::string{reason}}));
  }
  return all;
}

double approximate(base::numeric exact) {
  return static_cast<double>(static_cast<long double>(exact.units()) / base::numeric::one);
}

void put_reading(observe::registry& to, const observe::metric_spec& spec, const observe::label_values& labels,
                 double value) {
  to.add_reading(spec, labels, [value] { return value; });
}

/// What is not known has no series.
void put_figure(observe::registry& to, const observe::metric_spec& spec, const observe::label_values& labels,
                const risk::figure& value) {
  if (value)
    put_reading(to, spec, labels, approximate(*value));
}

void add_scope_readings(observe::registry& to, const std::string& scope, const risk::scope_view& of,
                        const std::string& currency) {
  namespace metric = observe::metric;
  put_figure(to, metric::day_profit, {scope, currency}, of.profit.day);
  put_figure(to, metric::limit_used, {scope, "loss"}, loss_share(of));
  for (const auto& each : of.positions) {
    if (each.size.is_zero())
      continue;
    put_figure(to, metric::position_value, {scope, each.pool, each.instrument, currency}, each.value);
    put_figure(to, metric::position_unprotected, {scope, each.pool, each.instrument},
               base::numeric::whole(1) - protected_share(each));
  }
}

void add_margin_readings(observe::registry& to, const risk::exchange_account& account) {
  const auto& report = account.report;
  if (!report.trouble.empty()) // its figures are old
    return;
  for (const auto& each : report.total ? std::vector{*report.total} : report.balances)
    for (const auto& [kind, margin] :
         {std::pair{"initial", each.initial_margin}, std::pair{"maintenance", each.maintenance_margin}})
      if (const auto share = margin_share(margin, each.equity);
          share && (each.equity > base::numeric{} || !share->is_zero()))
        put_reading(to, observe::metric::margin_used, {account.name, each.currency, kind},
                    *share == base::numeric::most() ? HUGE_VAL : approximate(*share));
  for (const auto& each : report.positions)
    if (!each.size.is_zero())
      put_figure(to, observe::metric::liquidation_distance, {account.name, each.instrument},
                 liquidation_distance(each.mark_price, each.liquidation_price));
}

/// Of each key and pool, the instrument that is nearest to its limit.
void add_position_limit_readings(observe::registry& to, const node_views& views) {
  const auto all = exact_json::parse_or_null(strategies_json(views));
  for (const bool is_key : {true, false})
    for (const auto& holder : all[is_key ? "keys" : "pools"].list()) {
      std::int64_t percent = -1;
      for (const auto& row : holder["usage"].list())
        if (!row["used_percent"].is_null())
          percent = std::max(percent, row["used_percent"].integer());
      if (const auto& name = holder["name"].string(); percent >= 0)
        put_reading(to, observe::metric::limit_used,
                    {is_key ? risk::key_scope(name) : risk::pool_scope(name), "position"},
                    static_cast<double>(percent) / 100);
    }
}

bool is_profit_due(const node_views& views) {
  return views.dashboard && views.dashboard->day_profit.is_due(base::to_unix_ms(views.clock->now().wall));
}

void keep_profit(const node_views& views, const risk::account_view& all) {
  if (!all.is_loading && is_profit_due(views))
    views.dashboard->day_profit.add({base::to_unix_ms(views.clock->now().wall), all.profit.day, all.currency});
}

void renew_trading_metrics(observe::registry& to, const node_views& views) {
  namespace metric = observe::metric;
  to.forget_readings({&metric::fills, &metric::exposure, &metric::position_value, &metric::position_unprotected,
                      &metric::day_profit, &metric::limit_used, &metric::margin_used, &metric::liquidation_distance});
  const auto fills_in = [](const auto& records) { return records ? records->fill_numbers().second : 0; };
  const auto own = fills_in(views.records);
  const auto pooled = fills_in(pool_records(views));
  put_reading(to, metric::fills, {"own"}, static_cast<double>(own));
  put_reading(to, metric::fills, {"pools"}, static_cast<double>(pooled));
  if (const auto now = views.clock->now(); views.risk)
    to.gauge_of(metric::clock_ahead)
        .set(std::chrono::duration<double>{
            std::chrono::floor<std::chrono::milliseconds>(now.wall - views.risk->accounts().dated(now).wall)}
                 .count());
  // Margin costs requests to the exchanges, so one node reports it, and only once there was a trade.
  if (!views.risk || (views.master && views.master->latest().master != views.facts.name))
    return;
  add_position_limit_readings(to, views);
  if (own + pooled == 0)
    return;
  const auto all = views.risk->accounts().view();
  keep_profit(views, all);
  put_figure(to, metric::day_profit, {"all", all.currency}, all.profit.day);
  for (const auto& each : all.exposure)
    put_figure(to, metric::exposure, {each.coin, all.currency}, each.value);
  for (const auto& each : all.keys)
    add_scope_readings(to, risk::key_scope(each.name), each, all.currency);
  for (const auto& each : all.pools)
    add_scope_readings(to, risk::pool_scope(each.name), each, all.currency);
  for (const auto& each : all.accounts)
    add_margin_readings(to, each);
}

} // namespace

void sample_day_profit(const node_views& views) {
  const bool is_cut_off = views.master && views.master->latest().master.empty();
  if (views.risk && !is_cut_off && is_profit_due(views))
    keep_profit(views, views.risk->accounts().view());
}

void add_trading_metrics(observe::registry& to, node_views& views) {
  auto refusals = make_refusal_counters(to);
  if (views.dashboard)
    views.dashboard->refusals = std::move(refusals);
  views.metrics_text = [&to, inner = views] {
    renew_trading_metrics(to, inner);
    return inner.metrics_text();
  };
}

} // namespace cafnode::control
