#pragma once

#include "runtime/base/time.hpp"

#include <chrono>
#include <optional>
#include <utility>

namespace cafnode::venues::rest {

/// The deadline of one step of a handshake. A process that was stopped reads its sockets before it gives up.
class step_timer {
public:
  static constexpr std::chrono::seconds last_look{1};

  void start(base::time_point due) noexcept {
    due_ = due;
    is_last_look_ = false;
  }

  void stop() noexcept { due_.reset(); }

  [[nodiscard]] std::optional<base::time_point> next_due() const noexcept { return due_; }

  /// To be called at each tick.
  [[nodiscard]] bool has_run_out(base::time_point now) noexcept {
    if (!due_ || now < *due_)
      return false;
    due_ = now + last_look;
    return std::exchange(is_last_look_, true);
  }

private:
  std::optional<base::time_point> due_;
  bool is_last_look_ = false;
};

} // namespace cafnode::venues::rest
