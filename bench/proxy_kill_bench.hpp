#pragma once

#include "bench/report.hpp"

#include <cstddef>

namespace cafnode::bench {

/// Kills the busiest proxy of a real node, again and again: the time until each of its connections is live on another,
/// and the resting orders that the exchange lacks afterwards.
[[nodiscard]] bench_case proxy_kill_case(std::size_t kills);

} // namespace cafnode::bench
