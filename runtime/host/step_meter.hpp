#pragma once

#include "runtime/base/time.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <ctime>

namespace cafnode::host {

[[nodiscard]] inline base::duration processor_time_of_thread() {
  timespec used{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return std::chrono::seconds{used.tv_sec} + std::chrono::nanoseconds{used.tv_nsec};
}

/// Keeps the longest of one thread's recent steps. That thread adds them, and any thread may read.
class step_meter {
public:
  /// A step counts for one to two of these.
  static constexpr std::chrono::seconds window{30};

  void add(base::duration took, base::time_point now) noexcept {
    const auto number = window_of(now);
    const auto micros = std::clamp<std::int64_t>(took / std::chrono::microseconds{1}, 0, UINT32_MAX);
    const auto packed = number << 32U | static_cast<std::uint64_t>(micros);
    if (auto& slot = slots_[number % slots_.size()]; packed > slot.load(std::memory_order_relaxed))
      slot.store(packed, std::memory_order_relaxed);
  }

  [[nodiscard]] std::chrono::microseconds longest(base::time_point now) const noexcept {
    std::uint64_t micros = 0;
    for (const auto& slot : slots_)
      if (const auto packed = slot.load(std::memory_order_relaxed); (packed >> 32U) + 1 >= window_of(now))
        micros = std::max<std::uint64_t>(micros, packed & UINT32_MAX);
    return std::chrono::microseconds{micros};
  }

private:
  [[nodiscard]] static std::uint64_t window_of(base::time_point now) noexcept {
    return static_cast<std::uint64_t>(now.time_since_epoch() / window);
  }

  std::array<std::atomic<std::uint64_t>, 2> slots_{}; // the window's number, then its longest step
};

} // namespace cafnode::host
