#pragma once

#include "runtime/base/time.hpp"

#include <optional>
#include <string>
#include <utility>

namespace cafnode::session {

/// Notices a private stream that is muted alone: something happened to an order, the exchange says so when it is asked,
/// and the stream has told nothing of anything since. Pure.
class stream_watch {
public:
  /// News may be late by so much.
  static constexpr std::chrono::seconds lag_max{2};

  /// The stream has told something. `latest_request` is the number of the last one that was made.
  void heard(std::uint64_t latest_request = 0) noexcept {
    untold_.reset();
    unreported_.reset();
    heard_after_ = latest_request;
  }

  /// This request has changed an order. The stream may have told that before the answer came.
  void answered(std::uint64_t request, base::time_point now) noexcept {
    if (request > heard_after_ && !unreported_)
      unreported_ = now;
  }

  /// When the stream is overdue with the report of a request; none: it owes none.
  [[nodiscard]] std::optional<base::time_point> report_due() const noexcept {
    return unreported_ ? std::optional{*unreported_ + lag_max} : std::nullopt;
  }

  void forget_requests() noexcept { unreported_.reset(); }

  /// This became known by an answer, and not by the stream.
  void learned_otherwise(std::string what, base::time_point now) {
    if (!untold_)
      untold_.emplace(std::move(what), now);
  }

  /// What the stream kept to itself; none: nothing that is known. Forgets it.
  std::optional<std::string> take_muted(base::time_point now) {
    if (!untold_ || now - untold_->second < lag_max)
      return std::nullopt;
    return std::exchange(untold_, std::nullopt)->first;
  }

private:
  std::optional<std::pair<std::string, base::time_point>> untold_;
  std::optional<base::time_point> unreported_; // the first answer since the stream has last spoken
  std::uint64_t heard_after_ = 0;
};

} // namespace cafnode::session
