#include "apps/ctl/backup_commands.hpp"
#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace cafnode::ctl {

void add_backup(CLI::App& app, line& said) {
  CLI::App* backup = add_group(app, "backup", "Save or restore the cluster's log, and a node's own orders and history");
  const auto request = std::make_shared<backup_request>();
  const auto add_command = [&](const char* name, const char* what, auto* run) {
    CLI::App* command = add(
        *backup, name, what, [request, run](const line& with) { return run(with.chosen, *request); }, said);
    command->add_option("FILE", request->file, "The backup")->required()->check(check_text);
    return command;
  };
  CLI::App* save = add_command("save", "Save a backup while the node trades; only over its unix socket", save_backup);
  save->add_flag("--force", request->overwrites, "Replace the file if it exists");
  save->add_flag("--no-history", request->omits_history, "Leave out the history: the file is small");
  add_offline(*add_command("inspect", "Check a backup, and say what it holds; works offline", inspect_backup), said);
  CLI::App* restore = add_command("restore", "Make a node's state folder from a backup; works offline", restore_backup);
  add_offline(*restore, said);
  restore
      ->add_option(
          "--state", request->state_folder,
          "The node's state folder, which must be empty or absent; by default the one that the node would take")
      ->envname("CAF_NODE_STATE")
      ->check(check_text);
  restore->add_option("--config", request->config_file, "The node's configuration, which tells its name and cluster")
      ->check(check_text);
  restore->add_option("--cluster", request->cluster, "Refuse the backup unless it is of this cluster")
      ->check(check_text);
  restore->add_option("--name", request->node, "The node to restore; by default the node that saved the backup")
      ->check(check_text);
  restore->add_flag("--orders-only", request->is_orders_only,
                    "Restore only the node's own orders, and keep the rest of the folder");
  restore->add_flag("--halted,!--no-halted", request->is_halted,
                    "Send no order until `cafctl resume --all`, which is the default; resting orders are kept");
}

} // namespace cafnode::ctl
