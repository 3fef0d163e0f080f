#pragma once

#include "bench/report.hpp"

#include <cstddef>

namespace cafnode::bench {

/// A strategy in Frankfurt that trades at Deribit through three real nodes at the demo's distances: in a `direct` pool,
/// in a `quorum` pool, and beside a client that talks to the exchange itself over the same distance.
[[nodiscard]] bench_case continents_case(std::size_t rounds);

/// In both of those pools: from the kill of the node in Frankfurt until the strategy's orders rest at the exchange
/// again.
[[nodiscard]] bench_case continents_recovery_case(std::size_t rounds);

} // namespace cafnode::bench
