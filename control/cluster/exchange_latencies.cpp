#include "control/cluster/exchange_latencies.hpp"

#include <map>

namespace cafnode::control {

std::vector<cluster::exchange_latency> exchange_latencies(const session::board& board) {
  struct trips {
    std::uint64_t count = 0, sum_us = 0;
  };

  std::map<std::string, trips> by_exchange;
  for (const auto& record : board.all())
    if (record->view().phase == session::phase::live) {
      auto& sum = by_exchange[record->exchange()];
      sum.count += record->counters.round_trip.count();
      sum.sum_us += record->counters.round_trip.sum_us();
    }
  std::vector<cluster::exchange_latency> all;
  for (const auto& [exchange, sum] : by_exchange)
    if (sum.count != 0)
      all.push_back({exchange, static_cast<std::uint32_t>(sum.sum_us / sum.count)});
  return all;
}

} // namespace cafnode::control
