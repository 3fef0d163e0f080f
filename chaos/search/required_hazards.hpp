#pragma once

#include "chaos/search/run_simulation.hpp"

namespace cafnode::chaos {

/// Something that a sweep of so many runs has to count at least once.
struct required_hazard {
  std::string_view name;
  std::uint64_t runs = 0;
};

[[nodiscard]] std::vector<required_hazard> hazards_of(const run_choice& choice);

} // namespace cafnode::chaos
