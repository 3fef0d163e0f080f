#pragma once

#include "bench/report.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace cafnode::bench {

struct gateway_options {
  std::vector<std::string> cases{"idle_reader", "tick",    "tick_book",   "tick_crowded",
                                 "place",       "fan_out", "never_reads", "continents"};
  std::size_t rounds = 20'000; // of each latency; a five-hundredth as many of continents
  std::size_t blocks = 100;    // of fan_out; a fifth as many of never_reads
};

/// A real caf-node's gateway beside a bare Beast relay: market data to strategies, and their orders to the exchange.
[[nodiscard]] report run_gateway(const gateway_options& options);

} // namespace cafnode::bench
