#pragma once

#include "runtime/base/time.hpp"

#include <chrono>
#include <cstdint>
#include <optional>

namespace cafnode::venues::rest {

/// The exchange's clock, as an offset to our steady one. It errs towards the past: exchanges refuse a timestamp that is
/// ahead. Each dated answer corrects it, so a slow answer or a step of either clock does no lasting harm.
class clock_offset {
public:
  /// The exchange's clock showed `exchange_ms` at some time between `asked` and `now`. Nonsense is ignored.
  void heard(std::int64_t exchange_ms, base::time_point asked, base::time_point now) noexcept {
    if (!is_plausible(exchange_ms))
      return;
    const auto least = exchange_ms - ms_of(now) - 1; // both clocks are read in whole milliseconds
    const auto most = exchange_ms - ms_of(asked) + 1;
    if (offset_ms_ && asked < set_back_ && least > *offset_ms_ + step_min_ms)
      return; // it may be dated before the step
    if (offset_ms_ && *offset_ms_ > most + step_min_ms)
      set_back_ = now;
    if (!offset_ms_ || *offset_ms_ < least || *offset_ms_ > most)
      offset_ms_ = least;
  }

  [[nodiscard]] bool is_known() const noexcept { return offset_ms_.has_value(); }

  /// In Unix ms; our own clock before the first answer.
  [[nodiscard]] std::int64_t at(base::moment now) const noexcept {
    return offset_ms_ ? ms_of(now.steady) + *offset_ms_ : base::to_unix_ms(now.wall);
  }

  /// After 1970 and before the year 5000.
  [[nodiscard]] static constexpr bool is_plausible(std::int64_t unix_ms) noexcept {
    return unix_ms > 0 && unix_ms < 95'000'000'000'000;
  }

private:
  static constexpr std::int64_t step_min_ms = 100;

  static std::int64_t ms_of(base::time_point at) noexcept {
    return std::chrono::floor<std::chrono::milliseconds>(at.time_since_epoch()).count();
  }

  std::optional<std::int64_t> offset_ms_;
  base::time_point set_back_{}; // when an answer last showed that
};

} // namespace cafnode::venues::rest
