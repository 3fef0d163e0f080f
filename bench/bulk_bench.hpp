#pragma once

#include "bench/report.hpp"

namespace cafnode::bench {

// Real nodes with many orders. Times are by the exchange's log; both throw std::runtime_error if that log shows
// anything else than what was to be measured.

/// The node with 1,300 orders on one connection is killed, at Deribit's credits for queries: until the first and the
/// last order are back, beside what `pool show` had stated. Gives the worst of `rounds` fresh clusters.
[[nodiscard]] bench_case big_takeover_case(std::size_t rounds, const std::string& folder);

/// One request cancels 100 orders on three nodes, beside the time that the account's credits allow.
[[nodiscard]] bench_case cancel_all_case(const std::string& folder);

} // namespace cafnode::bench
