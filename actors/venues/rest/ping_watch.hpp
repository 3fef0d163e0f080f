#pragma once

#include "actors/venues/lane.hpp"
#include "runtime/base/time.hpp"

#include <chrono>
#include <cstddef>
#include <optional>
#include <vector>

namespace cafnode::venues::rest {

/// Finds the lane whose pong stays out. A process that was stopped finds its pings overdue while the pongs lie in its
/// sockets: so a lane is silent only after a further `grace` in which the process was awake.
class ping_watch {
public:
  static constexpr std::chrono::seconds grace{1};
  /// A process that is always late must still judge at some time.
  static constexpr int graces_max = 5;

  explicit ping_watch(std::size_t lanes) : lanes_(lanes) {}

  /// A ping went out. The oldest one without a pong sets the deadline.
  void pinged(lane on, base::time_point now, base::duration patience);

  /// A pong came. Gives the round trip; nothing if that lane was never pinged.
  std::optional<base::duration> ponged(lane on, base::time_point now);

  /// When to call `silent_lane`.
  [[nodiscard]] std::optional<base::time_point> next_due() const;

  [[nodiscard]] std::optional<lane> silent_lane(base::time_point now);

private:
  struct watched {
    std::optional<base::time_point> last_ping;
    std::optional<base::time_point> waits_since;
    base::time_point due{};
    int graces = 0;
  };

  std::vector<watched> lanes_;
};

} // namespace cafnode::venues::rest
