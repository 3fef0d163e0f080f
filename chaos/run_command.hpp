#pragma once

#include "chaos/cluster_line.hpp"
#include "chaos/report/report_files.hpp"
#include "chaos/script_command.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace cafnode::chaos {

struct run_options {
  std::string script;
  std::string world = "processes";
  std::optional<std::uint64_t> seed;  // wins over the script's
  std::chrono::milliseconds lasts{0}; // of random steps, wins over the script's; 0: as it says
  std::string node;                   // of others: a unix socket's path or HOST:PORT; empty: one of our own
  std::string exchange;               // HOST:PORT of the control API of its exchange-sim
  std::string audit;                  // the file that it logs to
  std::string programs;               // the folder of caf-node and exchange-sim; empty: ours
  report_files files;
  bool no_color = false;
  bool keeps_files = false; // of our own processes; those of a run that did not pass are kept anyway
  cluster_line cluster{};
  std::optional<conf::venue> venue{}; // wins over the script's
  bool omits_workload = false;

  /// Whether it is played on nodes that run already.
  [[nodiscard]] bool is_remote() const noexcept { return !node.empty() || cluster.addr; }
};

/// Plays a script and says how it went.
[[nodiscard]] script_exit run_script(const run_options& options);

} // namespace cafnode::chaos
