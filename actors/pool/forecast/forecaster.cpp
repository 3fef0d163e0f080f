#include "actors/pool/forecast/forecaster.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace cafnode::pool {

namespace {

/// Times and errors arrive smoothed, or as the worst of several seconds.
std::size_t first_scale_of(trend_kind kind) {
  return kind == trend_kind::memory || kind == trend_kind::disk ? 0 : 1;
}

} // namespace

void forecaster::add(std::span<const measurement> measured, base::time_point now) {
  if (now - std::exchange(added_, now) > std::chrono::seconds{trend::missing_max})
    all_.clear();
  for (auto& each : all_)
    ++each.missing;
  for (const auto& one : measured) {
    auto found = std::ranges::find_if(
        all_, [&one](const series& each) { return each.kind == one.kind && each.exchange == one.exchange; });
    if (found == all_.end())
      found = all_.insert(
          found, {one.kind, one.exchange, trend{static_cast<double>(limit_of(one.kind)), first_scale_of(one.kind)}});
    found->missing = 0;
    found->history.add(one.value);
  }
  std::erase_if(all_, [](const series& each) { return each.missing > trend::missing_max; });
  for (auto& each : all_)
    if (each.missing != 0)
      each.history.add(std::nullopt);
}

std::vector<forecast> forecaster::forecasts() const {
  std::vector<forecast> found;
  for (const auto& each : all_)
    if (const auto& latest = each.history.latest())
      found.push_back({each.kind, each.exchange, static_cast<std::uint32_t>(latest->value),
                       static_cast<std::uint32_t>(std::ceil(latest->seconds_left)), latest->is_due});
  std::ranges::stable_sort(found, {}, &forecast::seconds_left);
  return found;
}

} // namespace cafnode::pool
