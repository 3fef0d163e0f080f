#pragma once

#include "runtime/base/time.hpp"

#include <atomic>
#include <cstdint>
#include <limits>
#include <mutex>
#include <optional>

namespace cafnode::orders {

/// What the exchange's clock shows, by its own answers: whatever the wall clock of this machine says. An answer tells a
/// moment that is past when it is read, so the shown time is late by the way here, and never early. Pure.
class exchange_clock {
public:
  /// An answer that was read `at` carried this time, in Unix ms. With the time at which it was `asked` for, a clock
  /// that was set back is told from an answer that was slow.
  void heard(std::int64_t exchange_ms, base::time_point at, std::optional<base::time_point> asked = {});

  /// In Unix ms. Before the first answer it is this machine's.
  [[nodiscard]] std::int64_t ms(base::moment at) const;

private:
  std::optional<std::int64_t> lead_ms_; // before our steady clock
  base::time_point learned_{};
  base::time_point set_back_{}; // when an answer last showed that
};

/// The exchange's clock showed `exchange_ms`, in Unix ms, at some time between `asked` and `read`.
struct clock_reading {
  std::int64_t exchange_ms = 0;
  base::time_point asked{};
  base::time_point read{};
};

/// Finds the first answer that shows the clock of one exchange set back, among those of all its connections. Any
/// thread; an answer that fits the earlier ones takes no lock.
class clock_step_finder {
public:
  [[nodiscard]] bool shows_step_back(const clock_reading& reading);

private:
  std::mutex mutex_;
  std::atomic<std::int64_t> lead_ms_{std::numeric_limits<std::int64_t>::min() / 2}; // the highest since the last step
  base::time_point changed_{};
  base::time_point set_back_{};
};

} // namespace cafnode::orders
