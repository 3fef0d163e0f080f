#pragma once

#include "runtime/base/time.hpp"

#include <utility>

namespace cafnode::gateway {

/// Notices that the gateway's thread has stood still, as in a frozen process. A client leaves such a node and goes on
/// elsewhere, so what it had written to its socket here may be long overtaken. Pure.
class stall_watch {
public:
  /// No client leaves a node that is silent for less: without a second login, and with one.
  static constexpr std::chrono::milliseconds stall_min{1000};
  static constexpr std::chrono::milliseconds pause_min{200};
  /// For reading what has waited in the sockets.
  static constexpr std::chrono::milliseconds backlog_max{250};
  static constexpr const char* refusal_text =
      "this node has stood still, and the request may be seconds old: nothing was sent";

  /// The thread runs. Called often while there are sockets.
  void note(base::time_point now) noexcept {
    const auto gap = now - std::exchange(ran_at_, now);
    resumed_at_ = gap >= stall_min ? now : resumed_at_;
    paused_until_ = gap >= pause_min ? now : paused_until_;
  }

  /// Whether a request that is read now may have waited through a stall, on a socket that was opened then.
  [[nodiscard]] bool may_have_waited(base::time_point opened, base::time_point now) noexcept {
    note(now);
    return now < resumed_at_ + backlog_max && opened + stall_min / 2 < resumed_at_;
  }

  /// Likewise through a pause.
  [[nodiscard]] bool may_be_left(base::time_point opened, base::time_point now) noexcept {
    note(now);
    return now < paused_until_ + backlog_max && opened + pause_min / 2 < paused_until_;
  }

private:
  base::time_point paused_until_{};
  base::time_point ran_at_{};
  base::time_point resumed_at_{};
};

} // namespace cafnode::gateway
