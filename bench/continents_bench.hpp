#pragma once

#include "bench/report.hpp"

#include <cstddef>

namespace cafnode::bench {

/// A strategy in Frankfurt that trades at Deribit through three real nodes at the demo's distances: in a `direct` pool,
/// in a `quorum` pool, and beside a client that talks to the exchange itself over the same distance.
[[nodiscard]] bench_case continents_case(std::size_t rounds);

} // namespace cafnode::bench
