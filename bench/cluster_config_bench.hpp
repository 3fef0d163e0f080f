#pragma once

#include "bench/config_bench.hpp"

namespace cafnode::bench {

/// Pushes to three real nodes that share `options.count` connections and a pool with resting orders; each push restarts
/// one connection. Throws std::runtime_error when something does not come up. Only while the caller has no other
/// thread.
[[nodiscard]] bench_case measure_cluster_push(const config_options& options);

} // namespace cafnode::bench
