#include "actors/risk/leg_balance.hpp"

#include "actors/orders/number_rules.hpp"

#include <algorithm>

namespace cafnode::risk {

std::optional<base::numeric> coins_of(const venues::instrument_rules& listed, base::numeric size, base::numeric price) {
  if ((listed.kind != "future" && listed.kind != "spot") || listed.is_spread || listed.base_currency.empty() ||
      (listed.is_inverse && price <= base::numeric{}))
    return std::nullopt;
  const auto units = orders::in_units(size.magnitude(), listed.unit_size);
  const auto coins = listed.is_inverse ? quotient(units, price, base::rounding::nearest) : units;
  return size < base::numeric{} ? -coins : coins;
}

void leg_balance::add(const std::string& coin, base::numeric coins, base::numeric closing, bool is_blocked) {
  auto& sum = sum_of(coin, coins > base::numeric{} ? venues::side::sell : venues::side::buy);
  sum.held += coins.magnitude();
  sum.closing += closing;
  sum.blocked += is_blocked ? coins.magnitude() : base::numeric{};
}

std::optional<base::numeric> leg_balance::room(const std::string& coin, venues::side side) {
  const auto own = sum_of(coin, side);
  const auto other = sum_of(coin, side == venues::side::sell ? venues::side::buy : venues::side::sell);
  if (other.held.is_zero())
    return std::nullopt;
  auto& slice = slice_[coin];
  slice = std::max(
      slice, quotient(std::min(own.held, other.held), base::numeric::whole(slices), base::rounding::away_from_zero));
  return std::max(base::numeric{}, own.held - own.closing - std::max(other.blocked, other.held - slice));
}

void leg_balance::take(const std::string& coin, venues::side side, base::numeric coins) {
  sum_of(coin, side).closing += coins;
}

} // namespace cafnode::risk
