#pragma once

#include "bench/report.hpp"

namespace cafnode::bench {

/// Three nodes at the demo's distances, with a direct and a quorum pool at each of four exchanges, and a quoting
/// strategy for each pool. The home, which is also the master, is killed, frozen, or cut from the exchanges. Each
/// strategy then cancels an order, closes its position, and sends new orders: from the fault until the exchange's log
/// has them. A figure is the median of the worst fault and exchange.
[[nodiscard]] bench_case home_lost_case(std::size_t rounds, const std::string& folder);

/// The same with three nodes in one city, and a home that is killed.
[[nodiscard]] bench_case home_lost_near_case(std::size_t rounds, const std::string& folder);

} // namespace cafnode::bench
