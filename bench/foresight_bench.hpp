#pragma once

#include "bench/report.hpp"

#include <cstdint>

namespace cafnode::bench {

struct foresight_options {
  std::vector<std::string> cases{"forecast", "topology"};
  std::size_t weeks = 20;
  std::uint64_t first_seed = 1'001; // the forecasts were tuned on seeds below 100
};

/// `forecast`: the product's forecasts and evacuation policy on simulated weeks, beside a plain threshold.
/// `topology`: the time of a plan for 15 nodes and 1,000 connections.
[[nodiscard]] report run_foresight(const foresight_options& options);

} // namespace cafnode::bench
