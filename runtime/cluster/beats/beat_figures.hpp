#pragma once

#include <cstdint>

namespace cafnode::cluster {

/// How well this host keeps time for the thread of the heartbeats.
struct beat_figures {
  bool is_real_time = false;     // SCHED_FIFO was allowed
  std::uint32_t lateness_us = 0; // the worst of the last seconds
  std::uint64_t sent = 0;
  std::uint64_t heard = 0;
  std::uint64_t refused = 0; // datagrams that no partner had sealed, and old ones
};

} // namespace cafnode::cluster
