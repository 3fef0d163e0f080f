// Positions after a liquidation or a trade by others, and after an operator has set them.
#include "chaos/strategies/run_evidence.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

using base::numeric;

/// The scope's fills at the exchange, as changes of its position, by time.
std::multimap<std::int64_t, numeric> fills_of(const run_evidence& run, const std::string& scope) {
  std::multimap<std::int64_t, numeric> fills;
  const auto add = [&fills](const logged_order& attempt) {
    for (const auto& step : attempt.steps)
      if (step.what == order_step::filled)
        fills.emplace(step.at_us, attempt.buys ? step.amount : -step.amount);
  };
  for (const auto& [name, order] : run.orders)
    for (const auto* attempt : order.attempts)
      if (order.is_in(scope))
        add(*attempt);
  if (!scope.starts_with("key:"))
    for (const auto* each : run.hedge_orders)
      add(*each);
  return fills;
}

numeric sum_until(const std::multimap<std::int64_t, numeric>& fills, std::int64_t until_us) {
  numeric sum;
  for (const auto& [at_us, change] : fills)
    sum += at_us <= until_us ? change : numeric{};
  return sum;
}

bool sets(const asked_change& change, const std::string& scope) {
  return change.what.kind == change_kind::set_position && change.what.scope == scope && change.asked_us != never_us;
}

/// When the scope's position may first have been set after that time.
std::int64_t next_set_us(const run_evidence& run, const std::string& scope, std::int64_t after_us) {
  auto first_us = never_us;
  for (const auto& each : run.history.changes)
    if (sets(each, scope) && each.done_us >= after_us)
      first_us = std::min(first_us, each.asked_us);
  return first_us;
}

bool has_position_limit(const run_evidence& run, const std::string& scope, std::int64_t from_us, std::int64_t to_us) {
  return std::ranges::all_of(run.in_force(scope, {change_kind::set_limits}, from_us, to_us),
                             [](const auto* each) { return each != nullptr && !each->limits.position.is_zero(); });
}

/// A key that held something when the account was liquidated has an uncertain position from then on.
void check_told(run_evidence& run, std::int64_t liquidated_us, const std::string& scope) {
  const auto held = sum_until(fills_of(run, scope), liquidated_us);
  const auto corrections = possible_corrections(run, scope, 0, liquidated_us);
  if (corrections.contains(-held) || next_set_us(run, scope, 0) < never_us)
    return;
  if (std::ranges::find(run.history.uncertain, scope, &uncertain_position::scope) == run.history.uncertain.end())
    run.blame("liquidation_untold", nullptr, liquidated_us,
              fmt::format("{} held {}, and no node has called that position uncertain", scope, held.to_string()));
}

void check_reduce_only(run_evidence& run, const uncertain_position& position) {
  const auto& scope = position.scope;
  const auto until_us = next_set_us(run, scope, position.seen_us);
  const auto why = fmt::format("the position of {} is uncertain since {} ms", scope, position.seen_us / 1000);
  for (const auto& one : run.arrivals)
    if (one.order->is_in(scope) && !one.step->reduce_only && one.from_us > position.seen_us &&
        one.step->at_us < until_us && has_position_limit(run, scope, one.from_us, one.step->at_us))
      run.blame("liquidation_passed", one.order, one.step->at_us, why);
  if (!has_position_limit(run, scope, position.seen_us, run.history.rest_us))
    return;
  ++run.found.teeth["position_restricted"];
  for (const auto& [name, order] : run.orders)
    if (const auto& first = order.attempts.front()->steps.front(); order.is_in(scope) && !first.reduce_only &&
                                                                   first.at_us < std::min(position.seen_us, until_us) &&
                                                                   until_us > position.seen_us && order.lives())
      run.blame("liquidation_outlived", &order, run.history.rest_us, "it rests, and " + why);
}

/// What has changed the account's position by the time of rest.
struct account_trades {
  numeric position;
  std::int64_t first_foreign_us = never_us; // of a liquidation, or a trade by others
  std::int64_t last_foreign_us = 0;

  void add(numeric change, std::int64_t at_us, bool is_foreign) {
    position += change;
    first_foreign_us = is_foreign ? std::min(first_foreign_us, at_us) : first_foreign_us;
    last_foreign_us = is_foreign ? std::max(last_foreign_us, at_us) : last_foreign_us;
  }
};

account_trades trades_of(const run_evidence& run, const exchange_story& exchange, const std::string& account) {
  account_trades trades;
  const auto add_fills = [&](const logged_order& order, bool is_foreign) {
    for (const auto& step : order.steps)
      if (step.what == order_step::filled && order.account == account &&
          order.instrument == run.bounds.market.instrument && step.at_us <= run.history.rest_us)
        trades.add(order.buys ? step.amount : -step.amount, step.at_us, is_foreign);
  };
  for (const auto& [id, order] : exchange.orders)
    add_fills(order, false);
  for (const auto& order : run.bounds.of_others)
    add_fills(order, true);
  for (const auto& each : run.liquidations)
    if (each.account == account)
      trades.add(each.change, each.at_us, true);
  return trades;
}

/// A trade that a fault has kept from every connection is found by comparisons, which take longer than a run.
void check_rows(run_evidence& run, const account_trades& trades) {
  constexpr std::int64_t booked_within_us = 2'000'000;
  for (const auto& each : run.history.doubted) {
    ++run.found.teeth["position_doubted"];
    if (each.seen_us < trades.first_foreign_us)
      run.blame("doubt_unfounded", nullptr, each.seen_us, each.scope + " is in doubt, and nobody else has traded");
  }
  const auto may_have_hidden = [&trades](const auto& outage) {
    return trades.first_foreign_us != never_us && outage.first < trades.last_foreign_us + booked_within_us;
  };
  if (std::ranges::any_of(run.bounds.outages, may_have_hidden) ||
      run.history.rest_us < trades.last_foreign_us + booked_within_us)
    return;
  for (const auto& rows : run.history.rows) {
    run.found.teeth["outside_held"] += rows.outside.is_zero() ? 0 : 1;
    if (rows.of_pools + rows.outside != trades.position)
      run.blame("rows_wrong", nullptr, run.history.rest_us,
                fmt::format("the account holds {}, and {} counts {} in its pools and {} outside",
                            trades.position.to_string(), rows.node, rows.of_pools.to_string(),
                            rows.outside.to_string()));
  }
}

} // namespace

std::pair<numeric, numeric> possible_liquidated(const run_evidence& run, const std::string& scope, std::int64_t from_us,
                                                std::int64_t to_us) {
  std::pair<numeric, numeric> range;
  for (const auto& liquidation : run.liquidations) {
    auto booked_us = never_us;
    for (const auto& each : run.history.uncertain)
      if (each.scope == scope && each.seen_us >= liquidation.at_us)
        booked_us = std::min(booked_us, each.seen_us);
    const bool is_replaced = std::ranges::any_of(run.history.changes, [&](const asked_change& each) {
      return sets(each, scope) && each.asked_us >= booked_us && each.done_us <= from_us;
    });
    if (liquidation.at_us <= to_us && !is_replaced)
      (liquidation.change < numeric{} ? range.first : range.second) += liquidation.change;
  }
  return range;
}

bool is_possible_correction(const run_evidence& run, const std::string& scope, std::int64_t from_us, std::int64_t to_us,
                            numeric correction) {
  const auto range = possible_liquidated(run, scope, from_us, to_us);
  return std::ranges::any_of(possible_corrections(run, scope, from_us, to_us), [&](numeric set) {
    return correction >= set + range.first && correction <= set + range.second;
  });
}

std::set<numeric> possible_corrections(const run_evidence& run, const std::string& scope, std::int64_t from_us,
                                       std::int64_t to_us) {
  std::int64_t replaced_us = -1; // what was asked before this has been replaced for sure
  for (const auto& each : run.history.changes)
    if (sets(each, scope) && each.done_us <= from_us)
      replaced_us = std::max(replaced_us, each.asked_us);
  std::set<numeric> all;
  if (replaced_us < 0)
    all.emplace();
  for (const auto& each : run.history.changes) {
    if (!sets(each, scope) || each.asked_us < replaced_us || each.asked_us > to_us)
      continue;
    const auto fills = fills_of(run, scope);
    all.insert(each.what.size - sum_until(fills, each.asked_us));
    for (const auto& [at_us, change] : fills)
      if (at_us > each.asked_us && at_us <= std::min(each.done_us, to_us))
        all.insert(each.what.size - sum_until(fills, at_us));
  }
  return all;
}

void check_positions(run_evidence& run, const exchange_story& exchange) {
  std::set<std::string> scopes;
  for (const auto& each : run.history.orders)
    scopes.insert("key:" + each.key);
  for (const auto& each : exchange.liquidations)
    if (each.instrument == run.bounds.market.instrument && !run.orders.empty() &&
        each.account == run.orders.begin()->second.attempts.front()->account)
      for (const auto& scope : scopes)
        check_told(run, each.at_us, scope);
  for (const auto& each : run.history.uncertain)
    check_reduce_only(run, each);
  if (!run.orders.empty())
    check_rows(run, trades_of(run, exchange, run.orders.begin()->second.attempts.front()->account));
}

} // namespace cafnode::chaos
