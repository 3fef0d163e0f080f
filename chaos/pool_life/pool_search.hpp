#pragma once

#include <cstdint>
#include <string>

namespace cafnode::chaos {

struct pool_search {
  std::uint64_t first = 1;
  std::uint64_t seeds = 3'000;
  std::uint64_t replay = 0; // 0: none
  std::size_t processes = 1;
  std::string mutant;
  bool hunts = false; // for each mutant, instead
};

/// Prints what it finds, and gives the exit code.
[[nodiscard]] int search_pools(const pool_search& wanted);

} // namespace cafnode::chaos
