#include "actors/pool/plan/fitness.hpp"

#include <algorithm>
#include <cmath>

namespace cafnode::pool {

namespace {

/// 1 up to `good`, 0 at `bad`; each doubling between them costs the same.
double between(double value, double good, double bad) {
  return 1 - std::log(std::max(value, good) / good) / std::log(bad / good);
}

/// Queues grow slowly at first.
double room_at(double load) {
  return 1 - std::pow(std::max(load, 0.0), 2);
}

} // namespace

fitness::fitness(const vitals& of)
    : factors{{{"network_latency", "us", of.latency_us, between(of.latency_us, 1e3, 1e6), 0.35},
               {"jitter", "us", of.jitter_us, between(of.jitter_us, 2e3, 5e5), 0.15},
               {"cpu_usage", "permille", of.cpu_permille, room_at(of.cpu_permille / 1e3), 0.15},
               {"active_connections", "", of.connections, room_at(of.connections / (of.connections_max + 1.0)), 0.15},
               {"memory_usage", "permille", of.memory_permille, room_at(of.memory_permille / 500.0 - 1), 0.10},
               {"clock_error", "us", of.clock_error_us, between(of.clock_error_us, 5e3, 1e8), 0.05},
               {"history", "", static_cast<std::uint32_t>(std::lround(of.failures)), std::exp(-of.failures / 3), 0.05},
               {"egress", "permille", of.proxies_ready_permille, of.proxies_ready_permille / 1e3, 0.15}}} {
  for (auto& each : factors) {
    each.utility = std::clamp(each.utility, 0.001, 1.0);
    log += each.weight * std::log(each.utility);
  }
}

} // namespace cafnode::pool
