#pragma once

#include "apps/ctl/commands.hpp"

#include <string>
#include <vector>

namespace cafnode::ctl {

/// How a configuration is applied; empty words are left out.
struct apply_options {
  std::string file;
  std::string version;
  std::string index, hash, node; // the plan's
  std::string why;
  std::string healthy_within; // a span
  bool force = false;
  bool cluster = false;                // for all nodes, instead of the one that is asked
  bool is_sure = false;                // nobody is asked before one node of a cluster is rolled back
  std::vector<std::string> settings{}; // KEY=VALUE
  bool only_plans = false;
};

// Each does one command: data to standard output, faults to standard error.
[[nodiscard]] exit_code show_config(const options& chosen);
[[nodiscard]] exit_code plan_config(const options& chosen, const std::string& file, bool cluster = false,
                                    bool force = false);
[[nodiscard]] exit_code apply_config(const options& chosen, const apply_options& how);
[[nodiscard]] exit_code set_config(const options& chosen, const apply_options& how);
[[nodiscard]] exit_code roll_config_back(const options& chosen, const apply_options& how);
[[nodiscard]] exit_code show_config_history(const options& chosen, bool cluster = false);

/// Prints the text of a version; empty: of the one that runs.
[[nodiscard]] exit_code print_config_version(const options& chosen, const std::string& version, bool cluster = false);
[[nodiscard]] exit_code diff_config(const options& chosen, const std::string& from, const std::string& to,
                                    bool cluster = false);
/// Ends with 1 unless every node that is there runs the cluster's latest version.
[[nodiscard]] exit_code show_cluster_config(const options& chosen);

} // namespace cafnode::ctl
