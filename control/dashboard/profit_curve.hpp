#pragma once

#include "runtime/base/numeric.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::control {

/// The day's profit over time. The points get sparser as the day goes on, so their number is bounded. Pure.
class profit_curve {
public:
  static constexpr std::size_t points_max = 300;
  static constexpr std::int64_t first_step_ms = 4'000;

  struct point {
    std::int64_t at_ms = 0;
    std::optional<base::numeric> profit; // none: it was not known
    std::string currency{};
  };

  /// Whether `add` should be called now.
  [[nodiscard]] bool is_due(std::int64_t now_ms) const noexcept;

  /// A new day in UTC begins a new curve. A clock that was set back drops the points that lie ahead of it.
  void add(point latest);

  /// A curve of its points and of `recorded`, which may be in any order.
  [[nodiscard]] profit_curve joined_with(std::vector<point> recorded) const;

  /// Oldest first.
  [[nodiscard]] const std::vector<point>& points() const noexcept { return points_; }

private:
  [[nodiscard]] bool is_other_day(std::int64_t now_ms) const noexcept;

  std::vector<point> points_;
  std::int64_t step_ms_ = first_step_ms;
};

} // namespace cafnode::control
