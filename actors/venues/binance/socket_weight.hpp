#pragma once

#include "actors/venues/binance/decode_answer.hpp"

#include <algorithm>
#include <cstdint>

namespace cafnode::binance {

/// What the outgoing address has used of the order socket's weight in this minute, by all accounts and programs behind
/// it. A cancel costs 1 and an order nothing, so orders have to stop early for what rests to stay cancellable. Times
/// are Unix ms of Binance's clock. Pure.
class socket_weight {
public:
  /// The count in the answer to a request that was sent at `sent_ms`. A late answer may speak of a minute that is over.
  void heard(limit_use told, std::int64_t sent_ms) noexcept {
    if (told.limit <= 0 || sent_ms / minute_ms < minute_)
      return;
    spend(0, sent_ms);
    limit_ = told.limit;
    used_ = std::max(used_, told.count);
  }

  void spend(std::int64_t weight, std::int64_t now_ms) noexcept {
    used_ = used(now_ms) + weight;
    minute_ = now_ms / minute_ms;
  }

  /// The last tenth is kept for cancels.
  [[nodiscard]] bool takes_orders(std::int64_t now_ms) const noexcept { return is_below(limit_ - limit_ / 10, now_ms); }

  /// A few are kept for what other connections have under way.
  [[nodiscard]] bool takes_cancels(std::int64_t now_ms) const noexcept {
    return is_below(limit_ - limit_ / 300, now_ms);
  }

private:
  static constexpr std::int64_t minute_ms = 60'000;

  [[nodiscard]] std::int64_t used(std::int64_t now_ms) const noexcept {
    return now_ms / minute_ms == minute_ ? used_ : 0;
  }

  [[nodiscard]] bool is_below(std::int64_t most, std::int64_t now_ms) const noexcept {
    return limit_ == 0 || used(now_ms) < most;
  }

  std::int64_t limit_ = 0; // 0: not told yet
  std::int64_t used_ = 0;
  std::int64_t minute_ = 0;
};

} // namespace cafnode::binance
