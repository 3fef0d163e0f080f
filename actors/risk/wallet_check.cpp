#include "actors/risk/wallet_check.hpp"

#include "actors/risk/profit_rules.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::risk {

namespace {

using base::numeric;

struct counted_day {
  figure profit = numeric{};
  numeric held{}; // the value of the open positions
  bool has_positions = false;
};

/// By currency. A spot trade exchanges one balance for another, so neither can be compared.
std::map<std::string, counted_day> days_of(const std::vector<scope_view>& pools) {
  std::map<std::string, counted_day> days;
  for (const auto& pool : pools)
    for (const auto& position : pool.positions) {
      if (position.is_spot)
        days[position.coin].profit.reset();
      auto& day = days[position.currency];
      day.has_positions = true;
      day.profit = day.profit && position.profit.day && !position.is_spot ? figure{*day.profit + *position.profit.day}
                                                                          : std::nullopt;
      const auto coins = position.coins.value_or(position.size).magnitude();
      day.held += position.currency == position.coin
                      ? coins
                      : product(coins, position.mark_price.value_or(numeric{}), base::rounding::nearest);
    }
  return days;
}

/// Positions and balances are read in two requests, and the market moves in between.
numeric tolerance_of(const counted_day& day) {
  constexpr std::int64_t parts_of_value = 10'000;
  constexpr std::int64_t parts_of_unit = 1'000'000; // exchanges round each booking
  return quotient(day.held, numeric::whole(parts_of_value), base::rounding::nearest) +
         quotient(numeric::whole(1), numeric::whole(parts_of_unit), base::rounding::nearest);
}

} // namespace

bool is_comparable(const account_report& report, const holdings& held, const std::string& account,
                   std::int64_t latest_fill_ms) {
  constexpr std::int64_t quiet_ms = 1'000;
  std::map<std::string, numeric> differences;
  for (const auto& position : report.positions)
    differences[position.instrument] += position.size;
  const pool_holdings* any_pool = nullptr;
  for (const auto& pool : held.pools) {
    if (pool.account != account)
      continue;
    any_pool = &pool;
    for (const auto& [holder, size] : pool.sizes)
      if (const auto* listed = pool.rules_of(holder.first);
          holder.second.empty() && listed != nullptr && listed->kind != "spot" && !listed->is_spread)
        differences[holder.first] += -size;
  }
  // Only what the pools trade: nothing may be known of the rest.
  return any_pool != nullptr && latest_fill_ms < report.at_ms - quiet_ms &&
         std::ranges::all_of(differences, [&](const auto& each) {
           return each.second == any_pool->outside_size(each.first) ||
                  account_size(held, account, each.first).is_zero();
         });
}

void wallet_check::take(const account_report& report, const std::vector<scope_view>& pools) {
  constexpr int places = 8;
  if (std::exchange(read_ms_, report.at_ms) / day_ms != report.at_ms / day_ms)
    first_.clear();
  comparisons_.clear();
  auto days = days_of(pools);
  for (const auto& balance : report.balances) {
    const auto& day = days[balance.currency];
    if (!day.profit)
      continue;
    const auto& first =
        first_.try_emplace(balance.currency, first_reading{report.at_ms, balance.equity, *day.profit}).first->second;
    const auto change = (balance.equity - first.equity).rounded(places);
    const auto counted = (*day.profit - first.counted).rounded(places);
    if (day.has_positions)
      comparisons_.push_back(
          {balance.currency, first.at_ms, change, counted, (change - counted).magnitude() > tolerance_of(day)});
  }
}

} // namespace cafnode::risk
