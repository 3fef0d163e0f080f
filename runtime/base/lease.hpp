#pragma once

#include "runtime/base/time.hpp"

#include <mutex>

namespace cafnode::base {

/// The right to act as the master of a cluster.
struct lease {
  std::uint64_t epoch = 0; // rises from master to master; 0: there is no right
  time_point until{};

  [[nodiscard]] bool holds_at(time_point now) const noexcept { return epoch != 0 && now < until; }
};

/// A lease at one moment.
struct lease_left {
  std::uint64_t epoch = 0; // 0: none holds
  duration span{};
};

/// Where a node has its lease. It runs out by the clock alone, whatever becomes of who renews it. Any thread.
class lease_cell {
public:
  /// `times` is what leases are measured by, and outlives this.
  explicit lease_cell(const clock_source& times) noexcept : clock_{times} {}

  void hold(lease granted) {
    const std::lock_guard guard{mutex_};
    held_ = granted;
  }

  [[nodiscard]] lease_left left() const {
    std::unique_lock guard{mutex_};
    const auto held = held_;
    guard.unlock();
    const auto at = now();
    return held.holds_at(at) ? lease_left{held.epoch, held.until - at} : lease_left{};
  }

  [[nodiscard]] time_point now() const { return clock_.now().steady; }

private:
  const clock_source& clock_;
  mutable std::mutex mutex_;
  lease held_;
};

} // namespace cafnode::base
