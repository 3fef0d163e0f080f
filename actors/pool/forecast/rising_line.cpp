#include "actors/pool/forecast/rising_line.hpp"

#include <algorithm>
#include <cmath>
#include <span>

namespace cafnode::pool {

namespace {

constexpr std::size_t window_size = std::tuple_size_v<sample_window>;
constexpr double rise_per_deviation_min = 8; // over the window, in median deviations from the line

/// Reorders them.
double median_in(std::span<double> values) {
  const auto middle = values.begin() + std::ssize(values) / 2;
  std::ranges::nth_element(values, middle);
  return *middle;
}

/// Compares the medians of the thirds. The rise may speed up, but not slow down much.
bool rises_throughout(sample_window samples) {
  constexpr auto size = window_size / 3;
  const auto third = [&samples](std::size_t number) {
    return median_in(std::span{samples}.subspan(number * size, size));
  };
  const auto middle = third(1);
  const auto early = middle - third(0);
  const auto late = third(2) - middle;
  return late > 0 && early >= late / 5 && late >= early * 0.6;
}

double median_slope(const sample_window& samples) {
  std::array<double, window_size*(window_size - 1) / 2> slopes{};
  std::size_t count = 0;
  for (std::size_t from = 0; from < window_size; ++from)
    for (std::size_t to = from + 1; to < window_size; ++to)
      slopes[count++] = (samples[to] - samples[from]) / static_cast<double>(to - from);
  return median_in(slopes);
}

} // namespace

std::optional<rising_line> fit_rising_line(const sample_window& samples) {
  if (!rises_throughout(samples))
    return std::nullopt;
  const auto slope = median_slope(samples);
  sample_window levels{};
  for (std::size_t each = 0; each < window_size; ++each)
    levels[each] = samples[each] + slope * static_cast<double>(window_size - 1 - each);
  const auto level = median_in(levels);
  for (auto& each : levels)
    each = std::abs(each - level);
  if (slope * window_size <= rise_per_deviation_min * median_in(levels))
    return std::nullopt;
  return rising_line{level, slope};
}

} // namespace cafnode::pool
