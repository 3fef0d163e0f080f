#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace cafnode::chaos::driver {

/// A bug that can be switched on in the product's own code (CAFNODE_MUTANT), and that a simulation has to catch.
/// scripts/checks/points.py checks the tables of these against the code.
struct mutant {
  constexpr mutant(std::string_view its_name, std::string_view its_file, std::string_view its_mistake,
                   std::string_view its_rule = {}, std::size_t its_nodes = 1) noexcept
      : name{its_name}, file{its_file}, mistake{its_mistake}, rule{its_rule}, nodes{its_nodes} {}

  constexpr mutant(std::string_view its_name, std::string_view its_file, std::string_view its_mistake,
                   std::uint64_t its_life) noexcept
      : name{its_name}, file{its_file}, mistake{its_mistake}, life{its_life} {}

  /// The same, for one that only runs from this seed on can reach.
  [[nodiscard]] constexpr mutant from_seed(std::uint64_t seed) const noexcept {
    mutant shifted = *this;
    shifted.seed_offset = seed;
    return shifted;
  }

  /// The same, for one that only runs on this venue can reach.
  [[nodiscard]] constexpr mutant on(std::string_view its_venue) const noexcept {
    mutant bound = *this;
    bound.venue = its_venue;
    return bound;
  }

  std::string_view name;
  std::string_view file;         // where it stands
  std::string_view mistake;      // what it does wrong
  std::string_view rule;         // that it must break; empty: any
  std::size_t nodes = 1;         // that a run needs to reach it
  std::uint64_t life = 1;        // the seed at which unit tests start to look; 0: only a scripted scenario catches it
  std::uint64_t seed_offset = 0; // is added to the first seed of a search that would begin below it
  std::string_view venue{};      // empty: any
};

} // namespace cafnode::chaos::driver
