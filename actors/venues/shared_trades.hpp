#pragma once

#include "actors/venues/event.hpp"
#include "runtime/base/time.hpp"

#include <cstdint>
#include <limits>
#include <optional>

namespace cafnode::venues {

/// The list of an account's trades in all instruments, where that is costly. A node's connections with one key ask for
/// it in turns, and an answer serves all that were waiting when it was asked for.
struct shared_trades {
  static constexpr std::int64_t none_ms = std::numeric_limits<std::int64_t>::max();

  /// One page that has them all.
  struct answer {
    base::time_point asked{};
    std::int64_t since_ms = 0;
    fills_listed page;
  };

  std::optional<answer> latest;
  base::time_point next_turn{};
  std::int64_t wanted_since_ms = none_ms; // the earliest of those that wait
};

} // namespace cafnode::venues
