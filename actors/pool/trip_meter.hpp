#pragma once

#include "actors/session/board.hpp"
#include "actors/session/messages.hpp"
#include "runtime/process/process_base.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::pool {

/// Round trips of one session to its exchange, read from what it counts. Its heartbeats stay on its own thread.
class trip_meter {
public:
  /// The mean of those since the last call; none: there was none.
  std::optional<std::chrono::microseconds> take(const session::connection_record& of) {
    const auto& trips = of.counters.round_trip;
    const auto sum = trips.sum_us(), count = sum == sum_us_ ? count_ : trips.count();
    if (count == count_)
      return std::nullopt;
    return std::chrono::microseconds{(sum - std::exchange(sum_us_, sum)) / (count - std::exchange(count_, count))};
  }

  /// Has one made, unless that was done within `every`.
  void probe(process::process_base& self, const session::connection_record& of, base::duration every) {
    if (const auto now = self.now().steady; now >= due_) {
      due_ = now + every;
      process::tell(self, of.client(), session::send_probe{});
    }
  }

private:
  std::uint64_t sum_us_ = 0;
  std::uint64_t count_ = 0;
  base::time_point due_{};
};

} // namespace cafnode::pool
