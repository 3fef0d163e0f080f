#pragma once

#include "chaos/driver/simulation.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::chaos::driver {

struct sweep_options {
  trial first; // the others differ from it in their seeds
  std::uint64_t seeds = 100;
  std::size_t processes = 1;
  std::chrono::milliseconds run_max{60'000}; // of wall time; then a run counts as `endless`
};

struct failure {
  std::uint64_t seed = 0;
  std::string rule;       // the first that it broke; or `crashed`, `endless`, `not_the_same`
  std::string text;       // of all that it broke, in whole lines
  std::string headline{}; // one line
};

struct sweep_report {
  sweep_totals totals;
  std::uint64_t failed_runs = 0;
  std::map<std::string, std::uint64_t, std::less<>> failures_by_rule;
  std::vector<failure> failures; // by seed: the first `failures_max`, and beyond those the first of each rule
  std::uint64_t excused = 0;     // findings
  std::map<std::pair<std::string, std::string>, std::uint64_t> first_excused; // the lowest seed, by excuse and venue

  static constexpr std::size_t failures_max = 100;
};

/// Runs each seed in a worker process. Every run that fails and one in `repeat_every` of the others is run again, in
/// another process and order, and has to be the same. The report does not depend on the number of processes.
[[nodiscard]] sweep_report sweep(simulation& subject, const sweep_options& options);

/// Shrinks a trial that breaks `rule`. Each try has a worker of its own, so a crash can be shrunk too.
[[nodiscard]] shrink_result shrink(simulation& subject, const trial& failing, std::string_view rule,
                                   std::size_t tries_max);

} // namespace cafnode::chaos::driver
