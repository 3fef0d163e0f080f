#pragma once

#include "apps/ctl/setup/findings.hpp"

#include <chrono>
#include <string>

namespace cafnode::setup {

struct doctor_request {
  std::string config_file;
  std::string state_folder; // empty: see state_folder_of
  std::chrono::milliseconds timeout{};
  std::string socket{}; // of the node, where its flags have given it another name or socket than its file; may be empty
};

struct diagnosis {
  findings found;
  bool has_stuck_checks = false; // their threads still run: the process must end without running destructors
};

/// Checks this host for the node of a configuration file, within four times the timeout. It dials only the seeds, etcd
/// and exchanges that the file or the running node names, the exchanges through their proxies if they have any. Root
/// becomes the file's user for good, to see what the node sees.
[[nodiscard]] diagnosis examine_host(const doctor_request& request);

} // namespace cafnode::setup
