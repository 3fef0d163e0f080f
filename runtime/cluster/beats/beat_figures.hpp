#pragma once

#include <cstdint>

namespace cafnode::cluster {

/// Silences that ended: the other node was heard again over the same link. It may really have stood still meanwhile.
struct false_alarms {
  std::uint64_t count = 0;
  std::uint64_t last_hour = 0;
  std::uint64_t total_us = 0; // that they lasted
  std::uint64_t longest_us = 0;
};

/// How well this host keeps time for the thread of the heartbeats, and how good their word is.
struct beat_figures {
  bool is_real_time = false;     // SCHED_FIFO was allowed
  bool is_locked = false;        // the thread's stack and tables cannot be paged out
  std::uint32_t least_us = 0;    // the shortest silence that this host can tell from its own stumbling
  std::uint32_t lateness_us = 0; // the worst of the last seconds
  std::uint64_t sent = 0;
  std::uint64_t heard = 0;
  std::uint64_t refused = 0; // datagrams that no partner had sealed, and old ones
  false_alarms alarms;
};

} // namespace cafnode::cluster
