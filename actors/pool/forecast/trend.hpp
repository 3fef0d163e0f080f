#pragma once

#include "actors/pool/forecast/rising_line.hpp"

#include <cstdint>

namespace cafnode::pool {

/// When one measurement will reach its limit. It fits a line at each of six time scales, from the last 30 s to the
/// last 8.5 hours; each scale's samples are medians of four of the scale below. Pure, and of a fixed size.
class trend {
public:
  static constexpr int missing_max = 5;           // samples in a row; more, and its history is dropped
  static constexpr double shown_within_s = 7'200; // and within four windows of the scale
  static constexpr double due_within_s = 300;     // and within a sixth of a window

  struct estimate {
    double value = 0;
    double seconds_left = 0;
    bool is_due = false;
  };

  /// Scales below `first_scale` are too short for a measurement that is noisy or smoothed.
  trend(double limit, std::size_t first_scale) : limit_{limit}, first_scale_{first_scale} {}

  /// Once a second. None: it was not measured.
  void add(std::optional<double> sample);

  /// None: it does not near its limit.
  [[nodiscard]] const std::optional<estimate>& latest() const noexcept { return latest_; }

private:
  struct scale {
    sample_window samples{};
    std::uint64_t count = 0;
    std::optional<rising_line> line{};
    std::uint64_t fitted_at = 0; // by the count of the first scale
  };

  void record(double sample);
  [[nodiscard]] std::optional<estimate> soonest() const;
  void confirm(std::optional<estimate> found);

  double limit_;
  std::size_t first_scale_;
  std::array<scale, 6> scales_{};
  int missing_ = 0;
  int due_for_ = 0;  // seconds in a row
  int held_for_ = 0; // seconds more that it stays due without new evidence
  std::optional<estimate> latest_;
};

} // namespace cafnode::pool
