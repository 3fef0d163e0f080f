#pragma once

#include "bench/report.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace cafnode::bench {

[[nodiscard]] std::vector<std::string> all_gateway_cases();

struct gateway_options {
  std::vector<std::string> cases = all_gateway_cases();
  std::size_t rounds = 20'000; // of the ticks and of place; the slower cases take a share of them
  std::size_t blocks = 100;    // of fan_out; a fifth as many of never_reads
  std::string other_programs;  // the folder of the caf-node that pool_edits is compared with; may be empty
};

/// A real caf-node's gateway beside a bare Beast relay: market data to strategies, and their orders to the exchange.
[[nodiscard]] report run_gateway(const gateway_options& options);

} // namespace cafnode::bench
