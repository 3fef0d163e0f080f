#pragma once

#include <cstdint>
#include <string>

namespace cafnode::chaos {

struct group_search {
  std::uint64_t first = 1;
  std::uint64_t seeds = 10'000;
  std::uint64_t replay = 0; // instead, this one
  std::string mutant;
  bool hunts = false; // each mutant, or that one, in these seeds
};

/// Lives them and prints what came of it. Gives the exit code of the program.
[[nodiscard]] int search_groups(const group_search& wanted);

} // namespace cafnode::chaos
