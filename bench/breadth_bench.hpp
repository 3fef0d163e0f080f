#pragma once

#include "bench/report.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::bench {

struct breadth_options {
  std::vector<std::string> cases{"single", "cluster", "python_order"};
  std::size_t rounds = 5;
  std::uint64_t seed = 1;
  std::string call;       // only the calls whose name contains this text are timed
  bool lists_all = false; // the report has every call and every reason, instead of the worst calls
  std::string folder = "/var/tmp";
};

/// Every route, gateway method, command and client call, at a small size and at ten times that size. The Python
/// package bench/breadth takes the times. Throws std::runtime_error if it fails.
[[nodiscard]] report run_breadth(const breadth_options& options);

} // namespace cafnode::bench
