#pragma once

#include "runtime/base/time.hpp"

#include <algorithm>
#include <cmath>

namespace cafnode::pool {

/// A latency that rises at once and is forgiven within some ten seconds, as Finagle's load balancer has it. Pure.
class peak_ewma {
public:
  void add(base::duration sample, base::time_point now) noexcept {
    const auto us = std::max(1.0, std::chrono::duration<double, std::micro>{sample}.count());
    const auto kept = std::exp(-std::chrono::duration<double>{now - at_}.count() / 10);
    us_ = std::max(us, us_ * kept + us * (1 - kept));
    at_ = now;
  }

  /// 0: nothing was measured.
  [[nodiscard]] std::uint32_t us() const noexcept { return static_cast<std::uint32_t>(std::min(us_, 1e9)); }

  [[nodiscard]] base::time_point measured() const noexcept { return at_; }

private:
  double us_ = 0;
  base::time_point at_{};
};

} // namespace cafnode::pool
