#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::chaos {

struct shim_options {
  std::vector<std::string> nodes; // NAME=ADDRESS:PORT, where each listens
  std::uint16_t front = 7799;     // the port that each advertises, at its own address
  std::string distances = "none";
  std::uint64_t seed = 1;
};

/// `caf-chaos shim`: carries until a signal ends it, and takes faults from standard input, one a line. Gives the exit
/// code where it cannot begin.
[[nodiscard]] int run_shim(const shim_options& options);

} // namespace cafnode::chaos
