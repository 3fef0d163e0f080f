#pragma once

#include "bench/report.hpp"

namespace cafnode::bench {

/// What three nodes with a pool use at rest, by thread. The peer `beats` is three failure detectors without a node,
/// which run at the same time.
[[nodiscard]] bench_case idle_node_case(const std::string& folder);

} // namespace cafnode::bench
