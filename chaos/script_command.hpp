#pragma once

#include "chaos/cluster_line.hpp"
#include "chaos/script/layout.hpp"
#include "chaos/script/script.hpp"

#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// How the commands on scripts end. Programs rely on these: append, never renumber.
enum class script_exit : int {
  passed = 0,
  failed = 1,       // the runner could not do its work
  usage = 2,        // the command line, or a script with faults
  unreachable = 3,  // no node, or no exchange
  not_allowed = 4,  // the node does not allow chaos
  conflict = 6,     // another run is under way there
  expectation = 9,  // something that the script demands was not so
  not_started = 11, // the steady state was not reached: nothing was done
  interrupted = 130,
};

/// Reads a script and checks it for a world. What is wrong is printed; none: it cannot be run. With `own_stage` its
/// targets have to be on the stage that it asks for; else somebody has to check them against what is there.
[[nodiscard]] std::optional<script> load_script(const std::string& file, const std::string& world, bool own_stage,
                                                std::optional<conf::venue> venue);

struct validate_options {
  std::vector<std::string> files;
  std::string world;
  bool as_json = false;
  cluster_line cluster{};             // with an `addr`, names are those of that cluster
  std::optional<conf::venue> venue{}; // wins over the scripts'
};

/// Says of each file whether it can be run, and where.
[[nodiscard]] script_exit validate_scripts(const validate_options& options);

/// Prints the JSON Schema of scripts.
[[nodiscard]] script_exit print_schema();

/// Lists the faults that there are, or tells all of one.
[[nodiscard]] script_exit list_faults(const std::string& type);

} // namespace cafnode::chaos
