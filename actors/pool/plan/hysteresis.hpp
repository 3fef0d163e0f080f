#pragma once

#include "runtime/base/time.hpp"

#include <algorithm>
#include <cmath>

namespace cafnode::pool {

/// How much the logarithm of a score wanders, over the last ten minutes of looks a second apart. Pure.
class noise {
public:
  void add(double value) noexcept {
    const auto weight = 1.0 / (count_ = std::min(count_ + 1, 600));
    const auto off = value - mean_;
    mean_ += weight * off;
    variance_ = (1 - weight) * (variance_ + weight * off * off);
  }

  [[nodiscard]] double sigma() const noexcept { return std::sqrt(variance_); }

  [[nodiscard]] bool is_known() const noexcept { return count_ >= 30; }

private:
  int count_ = 0;
  double mean_ = 0;
  double variance_ = 0;
};

/// When another node is better by more than chance: by 15 % or four times the noise of both, at five looks in a row.
/// Moves that follow each other closely make the rest between them longer. Pure.
class hysteresis {
public:
  static constexpr int looks = 5;
  static constexpr std::chrono::minutes rest_least{1}, rest_most{64};

  /// As a difference of logarithms.
  [[nodiscard]] static double margin(const noise& one, const noise& other) noexcept {
    return std::max(std::log(1.15), 4 * std::hypot(one.sigma(), other.sigma()));
  }

  /// One look; `gain` is by how much the other is better. True: it is time to move.
  bool look(double gain, const noise& own, const noise& other, base::time_point now) noexcept {
    if (streak_ == 0) // a real change is not to be taken for noise
      margin_ = margin(own, other);
    streak_ = own.is_known() && other.is_known() && gain > margin_ ? streak_ + 1 : 0;
    if (streak_ < looks || now < rests_until_)
      return false;
    rest_ = now < rests_until_ + 4 * rest_ ? std::min<base::duration>(2 * rest_, rest_most) : rest_least;
    rests_until_ = now + rest_;
    streak_ = 1;
    return true;
  }

private:
  int streak_ = 0;
  double margin_ = 0;
  base::duration rest_{};
  base::time_point rests_until_{};
};

} // namespace cafnode::pool
