#pragma once

#include "bench/report.hpp"

namespace cafnode::bench {

/// Three near nodes with ten positions on four exchanges: from the request to flatten all until the answer that all is
/// flat, which the exchanges' books must confirm. The nodes take turns.
[[nodiscard]] bench_case flatten_case(std::size_t rounds, const std::string& folder);

/// The same positions, each with a protective stop. The market gaps through the stops on an empty book, and the
/// exchanges refuse all orders for 70 s: from when they take orders again until their books are flat.
[[nodiscard]] bench_case bad_day_case(const std::string& folder);

} // namespace cafnode::bench
