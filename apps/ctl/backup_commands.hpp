#pragma once

#include "apps/ctl/commands.hpp"

#include <string>

namespace cafnode::ctl {

/// The arguments of `cafctl backup`. Empty: not given.
struct backup_request {
  std::string file;
  bool overwrites = false;
  std::string state_folder;
  std::string config_file; // of the node that is restored
  std::string cluster;     // that the backup has to be of
  std::string node;        // that is restored; by default the one that saved it
  bool is_orders_only = false;
  bool is_halted = true;
  bool omits_history = false;
};

[[nodiscard]] exit_code save_backup(const options& chosen, const backup_request& request);
[[nodiscard]] exit_code inspect_backup(const options& chosen, const backup_request& request);
[[nodiscard]] exit_code restore_backup(const options& chosen, const backup_request& request);

} // namespace cafnode::ctl
