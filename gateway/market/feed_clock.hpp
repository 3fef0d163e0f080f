#pragma once

#include "runtime/base/time.hpp"

#include <cstdint>
#include <optional>

namespace cafnode::gateway {

/// Reads the exchange's clock from its quickest messages, to tell how late the others are. The host's wall clock only
/// decides between two readings that disagree, so it may be wrong by up to `wall_error_max`. Pure.
class feed_clock {
public:
  /// A message that is further ahead of the clock is from the future, and does not set it.
  static constexpr std::chrono::milliseconds ahead_max{2'000};
  static constexpr std::chrono::milliseconds wall_error_max{60'000};

  /// A message that the exchange has just made carries this time. A snapshot may be older, and does not count.
  void hear(std::int64_t at_ms, base::moment received);

  /// The exchange has answered a request of a new connection at this time.
  void set(std::int64_t at_ms, base::time_point received);

  /// The next message comes over another connection. It replaces a reading that the wall clock does not confirm.
  void doubt() noexcept { is_doubted_ = true; }

  /// How much longer than the quickest messages this one took. Negative: it is from the future.
  [[nodiscard]] std::chrono::milliseconds delay_of(std::int64_t at_ms, base::moment received) const;

private:
  [[nodiscard]] std::int64_t exchange_ms(base::time_point now) const;

  std::optional<std::int64_t> read_ms_; // the exchange's clock at `read_at_`
  base::time_point read_at_{};
  bool is_doubted_ = false;
};

} // namespace cafnode::gateway
