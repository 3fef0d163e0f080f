#pragma once

#include "bench/report.hpp"

#include <cstddef>

namespace cafnode::bench {

/// What it takes to choose among 1,000 ready proxies, and to give the choice back.
[[nodiscard]] bench_case proxy_choice_case(std::size_t rounds);

} // namespace cafnode::bench
