#pragma once

#include "chaos/search/run_simulation.hpp"

namespace cafnode::chaos {

/// Something that a sweep of so many runs has to count at least once.
struct required_hazard {
  std::string_view name;
  std::uint64_t runs = 0;
};

[[nodiscard]] std::vector<required_hazard> hazards_of(const run_choice& choice);

/// The hazards and rules that runs about the home meet seldom or never. They draw no ban, no cancel by a person, no
/// late list of instruments and no long outage. So only Deribit, which cancels on disconnect, often restores orders.
[[nodiscard]] std::vector<std::string_view> undrawn_in_home_runs(conf::venue venue);

/// For a sweep that has only such runs.
[[nodiscard]] std::vector<required_hazard> hazards_of_home_runs(conf::venue venue);

} // namespace cafnode::chaos
