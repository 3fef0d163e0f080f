#pragma once

#include "actors/venues/instrument.hpp"

namespace cafnode::orders {

/// Rules for a reduce-only order while the exchange's list of instruments is missing. They take any amount, and their
/// tick is the largest power of ten within `tick_max`, which a real tick that is smaller divides. An exchange refuses
/// the order if they are wrong.
[[nodiscard]] venues::instrument_rules assumed_rules(const std::string& instrument, base::numeric tick_max);

} // namespace cafnode::orders
