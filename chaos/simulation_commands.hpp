#pragma once

#include "chaos/driver/commands.hpp"
#include "conf/node_config.hpp"

#include <functional>

namespace CLI {
class App; // NOLINT(readability-identifier-naming): CLI11 names it
} // namespace CLI

namespace cafnode::chaos {

/// Adds the command of each simulation, and `mutants`. If one of them is on the command line, `chosen` runs it and
/// returns the exit code. `chosen` outlives `app`.
void add_simulation_commands(CLI::App& app, std::function<int()>& chosen);

/// Adds a command with the flags that all simulations share. The caller adds its own flags and the callback; `options`
/// outlives the parsing.
CLI::App& add_search_command(CLI::App& app, const driver::simulation_info& info, driver::search_options& options);

/// Adds `--venue`, which sets `venue`; that outlives the parsing.
void add_venue_option(CLI::App& command, conf::venue& venue);

/// Standard output, flushed after each write so that a long search shows its progress, and standard error.
[[nodiscard]] driver::console standard_console();

} // namespace cafnode::chaos
