#pragma once

#include "sim/engine/listing.hpp"

#include <cstdint>

namespace cafnode::sim {

/// Black-Scholes without interest, in Deribit's units: vega and rho in USD for one point, theta in USD a day.
struct option_figures {
  numeric volatility; // percent a year
  numeric delta;
  numeric gamma;
  numeric vega;
  numeric theta;
  numeric rho;
};

/// What `premium`, in coins, implies. All are zero if it has no time value, or the option has expired.
[[nodiscard]] option_figures implied_by(const listing& at, numeric premium, std::int64_t at_ms);

} // namespace cafnode::sim
