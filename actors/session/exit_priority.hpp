#pragma once

#include "runtime/base/time.hpp"

#include <algorithm>
#include <chrono>
#include <mutex>

namespace cafnode::session {

/// Keeps an account's next credit for a reducing order that waits for it, on whichever connection of this node. Unlike
/// a reserve, this costs other orders nothing while none waits. Any thread.
class exit_priority {
public:
  /// For a timer that fires late.
  static constexpr std::chrono::milliseconds margin{20};

  /// A reducing order was turned down, and asks again at that time.
  void waits_until(base::time_point asks_again) {
    const std::lock_guard guard{mutex_};
    until_ = std::max(until_, asks_again + margin);
  }

  /// Whether other orders have to wait.
  [[nodiscard]] bool is_claimed(base::time_point now) const {
    const std::lock_guard guard{mutex_};
    return now < until_;
  }

private:
  mutable std::mutex mutex_;
  base::time_point until_{};
};

} // namespace cafnode::session
