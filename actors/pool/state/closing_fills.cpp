#include "actors/pool/state/closing_fills.hpp"

#include "actors/risk/closing_rules.hpp"
#include "actors/risk/outside_takeover.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::pool {

namespace {

using base::numeric;

/// As much of `amount` as lies between zero and `bound`.
numeric up_to(numeric amount, numeric bound) {
  return std::clamp(amount, std::min(numeric{}, bound), std::max(numeric{}, bound));
}

bool has_flatten(const pool_tables& tables, const std::string& pool) {
  return std::ranges::any_of(tables.rules.flattens(), [&pool](const auto& flatten) {
    return risk::key_in(flatten.first).empty() && risk::reaches(flatten.first, pool) && !flatten.second.is_suspended;
  });
}

bool holds_nothing(const pool_state& state, const std::string& pool) {
  return std::ranges::all_of(state.records()->positions().rows_of(pool),
                             [&](const auto& rows) { return state.position_of(pool, rows.first).is_zero(); });
}

bool is_source_flat(const pool_state& state, const hedge_row& row) {
  return state.position_of(row.pool, row.rule.instrument).is_zero();
}

/// Other rules may hedge in the same instrument.
bool is_target_flat(const pool_state& state, const hedge_row& row) {
  auto size = state.position_of(row.rule.to_pool, row.rule.to_instrument);
  for (const auto& other : state.tables().hedges.rows)
    if (other.rule.to_pool == row.rule.to_pool && other.rule.to_instrument == row.rule.to_instrument &&
        !is_source_flat(state, other))
      size += -other.hedged;
  return size.is_zero();
}

} // namespace

numeric count_closing_fill(const pool_state& state, pool_tables& tables, const std::string& pool,
                           const orders::told_fill& fill) {
  auto change = fill.what.position_change(fill.side);
  if (CAFNODE_MUTANT(closing_fill_left_out))
    return {};
  // What `--account` has taken over was never hedged, and is closed last.
  const auto unhedged = risk::taken_over(tables.rules, pool, tables.pools.at(pool).spec.account, fill.instrument);
  const auto after = state.position_of(pool, fill.instrument);
  change += up_to(after - change, unhedged) - up_to(after, unhedged);
  for (auto& row : tables.hedges.rows) {
    if (orders::is_keyed_id(fill.id) || row.rule.to_pool != pool || row.rule.to_instrument != fill.instrument)
      continue;
    auto hedge = row.hedged;
    for (const auto& order : row.open) // its fills can be known before its end
      hedge += order.amount;
    const auto closed = up_to(change, -hedge);
    row.hedged += closed;
    row.owed += -closed;
    change += -closed;
  }
  return change;
}

void settle_flat_sides(const pool_state& state, pool_tables& tables) {
  for (auto& [number, cover] : tables.covers)
    cover.is_wanted = cover.is_wanted && !(has_flatten(tables, cover.pool) && holds_nothing(state, cover.pool));
  for (auto& row : tables.hedges.rows)
    if (row.open.empty() &&
        (!row.hedged.is_zero() || has_flatten(tables, row.pool) || has_flatten(tables, row.rule.to_pool)) &&
        is_source_flat(state, row) && is_target_flat(state, row)) {
      row.owed = row.hedged = {};
      row.dust = 0;
    }
}

} // namespace cafnode::pool
