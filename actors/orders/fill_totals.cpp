#include "actors/orders/fill_totals.hpp"

#include <algorithm>

namespace cafnode::orders {

namespace {

base::numeric inverse_value_of(base::numeric price, base::numeric traded) noexcept {
  return price.is_zero() ? base::numeric{} : quotient(traded, price, base::rounding::nearest);
}

/// The bounds give fills at one price exactly that average, however their values were rounded.
std::optional<base::numeric> mean_of(const fill_totals& totals, base::numeric sum, base::numeric weight) noexcept {
  if (weight <= base::numeric{})
    return std::nullopt;
  const auto mean =
      std::clamp(quotient(sum, weight, base::rounding::toward_zero), totals.lowest_price, totals.highest_price);
  return totals.has_fine_price ? mean : mean.rounded(base::decimal::places);
}

} // namespace

void fill_totals::add(base::numeric price, base::numeric traded, std::int64_t at_ms) noexcept {
  latest_ms = std::max(latest_ms, at_ms);
  if (traded.is_zero())
    return;
  lowest_price = amount.is_zero() ? price : std::min(lowest_price, price);
  highest_price = amount.is_zero() ? price : std::max(highest_price, price);
  has_fine_price = has_fine_price || !price.ends_within(base::decimal::places);
  amount += traded;
  value += product(price, traded, base::rounding::nearest);
  inverse_value += inverse_value_of(price, traded);
}

void fill_totals::subtract(base::numeric price, base::numeric traded) noexcept {
  amount = amount - traded;
  value = value - product(price, traded, base::rounding::nearest);
  inverse_value = inverse_value - inverse_value_of(price, traded);
}

std::optional<base::numeric> fill_totals::average_price() const noexcept {
  return mean_of(*this, value, amount);
}

std::optional<base::numeric> fill_totals::harmonic_price() const noexcept {
  return mean_of(*this, amount, inverse_value);
}

} // namespace cafnode::orders
