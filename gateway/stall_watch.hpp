#pragma once

#include "runtime/base/time.hpp"

#include <cstdint>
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

  /// The thread sleeps for a second while it has no sockets, so a request by HTTP shows only a longer stall.
  static constexpr std::chrono::milliseconds long_stall_min{2000};
  static constexpr const char* partial_cancel_text =
      "this node has stood still, and the request may be seconds old: it cancels only the orders from before that; "
      "repeat the request to cancel all";

  /// How far the node has read the stream of all orders.
  struct stream_place {
    std::uint64_t stream = 0;
    std::uint64_t number = 0;
  };

  /// The thread runs. Called often while there are sockets.
  void note(base::time_point now) noexcept {
    const auto gap = now - std::exchange(ran_at_, now);
    resumed_at_ = gap >= stall_min ? now : resumed_at_;
    paused_until_ = gap >= pause_min ? now : paused_until_;
    long_stalled_until_ = gap >= long_stall_min ? now : long_stalled_until_;
    before_pause_ = gap >= pause_min ? latest_ : before_pause_;
  }

  /// After `note`. While sockets may still hold old requests, a further pause counts as part of the last one.
  void note_place(stream_place place, bool has_sockets) noexcept {
    if (!has_sockets || ran_at_ >= paused_until_ + backlog_max)
      latest_ = place;
  }

  [[nodiscard]] stream_place place_before_pause() const noexcept { return before_pause_; }

  [[nodiscard]] base::time_point pause_ended_at() const noexcept { return paused_until_; }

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

  /// Likewise for a request by HTTP, whose connection may itself have waited to be accepted.
  [[nodiscard]] bool may_have_waited_long(base::time_point now) noexcept {
    note(now);
    return now < long_stalled_until_ + backlog_max;
  }

private:
  stream_place latest_;
  stream_place before_pause_;
  base::time_point long_stalled_until_{};
  base::time_point paused_until_{};
  base::time_point ran_at_{};
  base::time_point resumed_at_{};
};

} // namespace cafnode::gateway
