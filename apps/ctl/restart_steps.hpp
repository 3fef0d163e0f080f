#pragma once

#include "apps/ctl/commands.hpp"

#include <chrono>
#include <string>
#include <vector>

/// The steps that a roll and an upgrade share. A step that gives a text says why it has failed; empty: it has not.
namespace cafnode::ctl {

/// The arguments of `cafctl node roll`.
struct roll_request {
  std::string command; // restarts the node that {node} stands for
  std::chrono::milliseconds step_max{};
  bool by_force = false;
  std::string backup_file; // empty: a name with the time
  bool omits_backup = false;
  bool is_confirmed = false;
};

/// A node that the asked node refuses for its level.
struct refused_node {
  std::string name; // empty: not known yet
  bool is_later = false;
  std::string why;
};

[[nodiscard]] std::vector<refused_node> refused_nodes(received<api::node_list> nodes);

[[nodiscard]] bool is_safe_in_shell(const std::string& node);
[[nodiscard]] std::string command_for(const std::string& node, std::string command);

/// The command stays in the terminal's process group, so that it can ask for a password and gets Ctrl-C.
[[nodiscard]] std::string run_shell(std::string command, std::chrono::milliseconds time_max);

/// Empty if no pool has orders that end with their sessions.
[[nodiscard]] std::string why_orders_would_end(const client& node);

/// A node's own connections place orders only while it is master. True where the master cannot be asked.
[[nodiscard]] bool may_have_own_connections(const options& chosen, received<api::master_status> log);

/// Tries once to make `name` the master.
[[nodiscard]] std::string transfer_master(const client& node, const std::string& name);
[[nodiscard]] std::string own_orders_wait(const std::string& master);

[[nodiscard]] exit_code stop_roll(const options& chosen, const std::string& why,
                                  const std::string& hint = "see `cafctl node ls` and `cafctl pool show`");

} // namespace cafnode::ctl
