#pragma once

#include "chaos/driver/simulation.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

/// The commands of caf-chaos that every simulation has. Each returns the exit code: 0 if all is well, 1 if a run fails
/// or a mutant is missed, 2 for a name that does not exist.
namespace cafnode::chaos::driver {

struct console {
  std::function<void(std::string_view)> out;
  std::function<void(std::string_view)> error;
};

struct search_options {
  std::uint64_t first = 1;
  std::optional<std::uint64_t> seeds; // none: the simulation's default
  std::size_t processes = 1;
  std::size_t shrink_tries = 300;      // for each run that is shrunk; 0: none is
  std::string mutant;                  // that is switched on, or hunted alone
  std::optional<std::uint64_t> replay; // instead of a sweep
  bool hunts = false;                  // instead of a sweep
};

/// Sweeps the seeds, replays one, or hunts the simulation's mutants.
[[nodiscard]] int search(simulation& subject, const search_options& options, const console& to);

struct hunt_options {
  std::uint64_t first = 1;
  std::optional<std::uint64_t> seeds; // at most, in each range; none: the simulation's default
  std::uint64_t ranges = 1;           // of seeds, `range_width` apart: how many runs it takes is chance
  std::size_t processes = 1;
  std::string only; // the name of one mutant; empty: all

  static constexpr std::uint64_t range_width = 1'000'000;
};

/// Hunts the mutants of these simulations, and prints a table of how many runs each took.
[[nodiscard]] int hunt_mutants(std::span<simulation* const> subjects, const hunt_options& options, const console& to);

/// Prints a table of their mutants, or of the one named `only`, and runs nothing.
[[nodiscard]] int list_mutants(std::span<simulation* const> subjects, std::string_view only, const console& to);

} // namespace cafnode::chaos::driver
