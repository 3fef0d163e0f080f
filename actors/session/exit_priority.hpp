#pragma once

#include "runtime/base/time.hpp"

#include <algorithm>
#include <chrono>

namespace cafnode::session {

/// Keeps an account's next credit for a reducing order that waits for it, on whichever connection of this node. Unlike
/// a reserve, this costs other orders nothing while none waits.
class exit_priority {
public:
  /// For a timer that fires late.
  static constexpr std::chrono::milliseconds margin{20};

  /// A reducing order was turned down, and asks again at that time.
  void waits_until(base::time_point asks_again) { until_ = std::max(until_, asks_again + margin); }

  /// Whether other orders have to wait.
  [[nodiscard]] bool is_claimed(base::time_point now) const { return now < until_; }

private:
  base::time_point until_{};
};

} // namespace cafnode::session
