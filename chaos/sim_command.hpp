#pragma once

#include "chaos/driver/commands.hpp"
#include "chaos/search/long_life.hpp"

#include <string>

namespace cafnode::chaos {

struct sim_options {
  driver::search_options search;
  life_size size;
  std::string script_out; // where the first run that is shrunk goes as a script; empty: it is printed
};

/// Sweeps, replays or hunts; returns the exit code.
[[nodiscard]] int run_sim(const sim_options& options);

/// Lives one long life. 0: nothing is held against it, and it does not grow.
[[nodiscard]] int run_long(const long_options& options);

} // namespace cafnode::chaos
