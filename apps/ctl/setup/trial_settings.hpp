#pragma once

#include "apps/ctl/commands.hpp"
#include "conf/node_config.hpp"

#include <string>
#include <vector>

/// Carries what was pushed to the local trial over to a cluster's first configuration.
namespace cafnode::setup {

struct trial_versions {
  std::string first;  // the configuration that the trial began with
  std::string latest; // as it runs now
  std::vector<conf::venue> venues;
};

/// Asks a node of this user's local trial.
[[nodiscard]] base::result<trial_versions, ctl::ctl_fault> ask_trial(std::chrono::milliseconds timeout);

struct carried_settings {
  std::string text;
  std::vector<std::string> taken{};    // the keys that were set or removed
  std::vector<std::string> left_out{}; // those of the simulator, and of entries that the text lacks
};

/// `text` with the differences between the trial's two versions. Pure.
[[nodiscard]] carried_settings carry_settings(const trial_versions& trial, std::string text);

} // namespace cafnode::setup
