#pragma once

#include "bench/ledger_bench.hpp"
#include "bench/place_bench.hpp"
#include "bench/report.hpp"
#include "bench/storm_bench.hpp"

#include <string>
#include <vector>

namespace cafnode::bench {

struct orders_options {
  std::vector<std::string> cases{"place", "place_local", "place_quorum", "ledger", "storm"};
  place_options place;
  ledger_options ledger;
  storm_options storm;
  std::string folder; // of the journals
};

/// Throws std::runtime_error for a case that there is not.
[[nodiscard]] report run_orders(orders_options options);

} // namespace cafnode::bench
