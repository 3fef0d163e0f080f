#pragma once

#include <cstdint>
#include <utility>

namespace cafnode::sim {

/// Tells when a multiple of a period has passed on the calendar.
class funding_clock {
public:
  /// False at the first call, and for a period of 0.
  [[nodiscard]] bool is_due(std::int64_t now_ms, std::int64_t every_ms) {
    const std::int64_t before = std::exchange(watched_ms_, now_ms);
    return every_ms > 0 && before != 0 && now_ms / every_ms > before / every_ms;
  }

private:
  std::int64_t watched_ms_ = 0;
};

} // namespace cafnode::sim
