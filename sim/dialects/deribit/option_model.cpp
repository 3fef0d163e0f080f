#include "sim/dialects/deribit/option_model.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace cafnode::sim {
namespace {

// These are statistics: no price or amount comes of them.
double approximate(numeric value) {
  return static_cast<double>(value.units()) / 1e18;
}

numeric to_places(double value, int places) {
  return numeric::scaled(std::llround(value * std::pow(10, places)), places);
}

double normal_below(double value) {
  return std::erfc(-value / std::numbers::sqrt2) / 2;
}

} // namespace

option_figures implied_by(const listing& at, numeric premium, std::int64_t at_ms) {
  const double spot = approximate(at.index);
  const double strike = approximate(at.what.strike);
  const double worth = approximate(premium) * spot;
  const double sign = at.what.call ? 1 : -1;
  const double years = static_cast<double>(at.what.expires_ms - at_ms) / (365 * 86'400'000.0);
  if (years <= 0 || worth <= std::max(0.0, sign * (spot - strike)))
    return {};
  double low = 0; // bounds of the standard deviation until expiry
  double high = 10;
  double d1 = 0;
  double exercise = 0;
  for (int round = 0; round < 40; ++round) {
    const double middle = (low + high) / 2;
    d1 = std::log(spot / strike) / middle + middle / 2;
    exercise = strike * normal_below(sign * (d1 - middle));
    (sign * (spot * normal_below(sign * d1) - exercise) < worth ? low : high) = middle;
  }
  const double density = std::exp(-d1 * d1 / 2) / std::sqrt(2 * std::numbers::pi);
  return {.volatility = to_places(100 * high / std::sqrt(years), 2),
          .delta = to_places(sign * normal_below(sign * d1), 5),
          .gamma = to_places(density / (spot * high), 5),
          .vega = to_places(spot * density * std::sqrt(years) / 100, 5),
          .theta = to_places(-spot * density * high / (2 * years * 365), 5),
          .rho = to_places(sign * exercise * years / 100, 5)};
}

} // namespace cafnode::sim
