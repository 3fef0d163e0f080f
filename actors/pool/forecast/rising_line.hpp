#pragma once

#include <array>
#include <cstddef>
#include <optional>

namespace cafnode::pool {

/// Samples at equal intervals, the oldest first.
using sample_window = std::array<double, 30>;

struct rising_line {
  double level = 0; // at the newest sample
  double slope = 0; // per sample, above 0
};

/// The Theil-Sen line through the samples, which a quarter of them may contradict. None unless they rise steadily:
/// noise, a step and a rise that levels off give none. Pure.
[[nodiscard]] std::optional<rising_line> fit_rising_line(const sample_window& samples);

} // namespace cafnode::pool
