#pragma once

#include "bench/report.hpp"

namespace cafnode::bench {

/// The shipped maker runs as a program on three hosts. Its holder is stopped cleanly, killed, and lost with its host.
[[nodiscard]] bench_case program_lost_case(std::size_t rounds, const std::string& folder);

} // namespace cafnode::bench
