#pragma once

#include "bench/report.hpp"

namespace cafnode::bench {

/// Edits per second of a pool on three real nodes, 64 in flight, beside the commits of the same cluster's log. Both are
/// asked of the master, over HTTP.
[[nodiscard]] bench_case edits_case(const std::string& folder);

} // namespace cafnode::bench
