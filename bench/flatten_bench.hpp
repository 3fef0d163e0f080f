#pragma once

#include "bench/report.hpp"

namespace cafnode::bench {

/// Three near nodes with ten positions on four exchanges: from the request to flatten all until the answer that all is
/// flat, which the exchanges' books must confirm. The nodes take turns.
[[nodiscard]] bench_case flatten_case(std::size_t rounds, const std::string& folder);

} // namespace cafnode::bench
