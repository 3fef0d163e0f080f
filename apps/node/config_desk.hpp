#pragma once

#include "apps/node/market_notes.hpp"
#include "apps/node/options.hpp"
#include "apps/node/sight.hpp"
#include "control/config/saved_config.hpp"
#include "control/push/config_keeper.hpp"
#include "control/push/config_startup.hpp"
#include "control/rollout/status_table.hpp"
#include "runtime/host/actor_host.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::node {

class housekeeping;

/// The latest control::saved_config. Only the keeper's thread may read the store, and backups have their own thread.
using config_for_backups = std::atomic<std::shared_ptr<const std::string>>;

/// What a node begins with, and where its versions are kept.
struct opened_config {
  std::shared_ptr<control::config_store> store;
  std::string place; // of the store; empty: in memory
  control::chosen_start chosen;
  std::shared_ptr<control::rollout::status_table> of_cluster = std::make_shared<control::rollout::status_table>();
  std::shared_ptr<config_for_backups> for_backups = std::make_shared<config_for_backups>();
};

/// Opens the store in the folder that the options name, and chooses what the node begins with. A store that cannot be
/// opened or used is left alone, told, and done without. `file` is what the options and the environment add up to.
[[nodiscard]] opened_config open_config(const node_options& options, const conf::loaded& file,
                                        const base::clock_source& clock);

/// What the keeper of the configuration works with. All of it outlives the keeper.
struct keeper_inputs {
  host::actor_host* host;
  node_sight* sight;
  const opened_config* opened;
  const node_options* options;
  std::string node;
  std::function<void(const conf::node_config&)> use; // for what the node itself holds; on the keeper's thread
  std::shared_ptr<orders::order_records> records;
  std::shared_ptr<node::housekeeping> housekeeping; // null: the node has no history
};

/// What the keeper of the configuration needs of this machine.
[[nodiscard]] control::config_outside config_outside_of(const keeper_inputs& inputs);

/// Has the keeper read the node's file again.
void reread(const caf::actor& keeper);

/// The text of the node's file, or what it runs without one; nothing, and `why`, when the file cannot be read.
[[nodiscard]] std::optional<std::string> config_text(const node_options& options, std::string& why);

/// The node's file by itself, without flags and variables.
[[nodiscard]] conf::loaded host_file(const node_options& options);

/// Reads a text as if it stood in the node's file.
[[nodiscard]] conf::loaded read_config(const node_options& options, std::string name, std::string text);

} // namespace cafnode::node
