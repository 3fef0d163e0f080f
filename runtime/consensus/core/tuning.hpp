#pragma once

#include "runtime/base/time.hpp"

#include <cstddef>

namespace cafnode::consensus {

using base::duration;
using base::time_point;

/// No member's clock runs fast or slow by more than one part in so many. The only thing about time that safety needs.
inline constexpr std::int64_t drift_part = 100;

/// Times and bounds. Members need not agree on any of them.
struct tuning {
  duration lease = std::chrono::milliseconds{50};     // besides the round trip to who grants it
  duration patience = std::chrono::milliseconds{300}; // with a silence that no detector confirms; besides round trips
  duration pulse = std::chrono::seconds{1};           // a leader commits something at least so often
  duration stall = std::chrono::seconds{3};           // and is none any more when it has not for so long
  std::size_t batch_bytes = 36'000;                   // of entries in one message
  std::size_t window = 32;                            // messages on their way to one follower
  std::size_t kept_bytes = std::size_t{4} << 20U;     // of committed entries; who lags more gets a snapshot
  std::size_t uncommitted_bytes = std::size_t{4} << 20U;

  [[nodiscard]] duration heartbeat() const noexcept { return lease / 5; }

  /// A successor has to wait for the lease anyway: so long a suspicion costs nothing, and most false ones are over.
  [[nodiscard]] duration grace() const noexcept { return lease * 7 / 10; }

  /// What a leader asks of a follower so far away.
  [[nodiscard]] duration lease_over(duration round_trip) const noexcept { return lease + round_trip * 9 / 8; }
};

} // namespace cafnode::consensus
