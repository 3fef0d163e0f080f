#include "control/dashboard/profit_curve.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace cafnode::control {

bool profit_curve::is_other_day(std::int64_t now_ms) const noexcept {
  constexpr std::int64_t whole_day_ms = 86'400'000;
  return points_.empty() || points_.back().at_ms / whole_day_ms != now_ms / whole_day_ms;
}

bool profit_curve::is_due(std::int64_t now_ms) const noexcept {
  return is_other_day(now_ms) || std::abs(now_ms - points_.back().at_ms) >= step_ms_;
}

void profit_curve::add(point latest) {
  if (is_other_day(latest.at_ms))
    *this = {};
  std::erase_if(points_, [&latest](const point& each) { return each.at_ms >= latest.at_ms; });
  if (points_.size() == points_max) {
    for (std::size_t kept = 1; kept < points_max / 2; ++kept)
      points_[kept] = std::move(points_[2 * kept]);
    points_.resize(points_max / 2);
    step_ms_ *= 2;
  }
  points_.push_back(std::move(latest));
}

profit_curve profit_curve::joined_with(std::vector<point> recorded) const {
  if (recorded.empty())
    return *this;
  recorded.insert(recorded.end(), points_.begin(), points_.end());
  std::ranges::sort(recorded, {}, &point::at_ms);
  profit_curve joined;
  for (auto& next : recorded)
    if (joined.is_due(next.at_ms))
      joined.add(std::move(next));
  return joined;
}

} // namespace cafnode::control
