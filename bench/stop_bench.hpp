#pragma once

#include "bench/report.hpp"

// How soon unwanted orders are gone, by the exchange's log: three real nodes at the default rate limits.
namespace cafnode::bench {

/// A halt of 30 quotes on Bybit, beside what the whole account's limits allow.
[[nodiscard]] bench_case halt_case(bool is_exclusive, std::size_t rounds, const std::string& folder);

/// A cancel of 10 orders on Deribit at a node whose two neighbours are dead.
[[nodiscard]] bench_case cancel_alone_case(std::size_t rounds, const std::string& folder);

} // namespace cafnode::bench
