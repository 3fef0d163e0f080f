#pragma once

#include "control/rollout/status_table.hpp"
#include "runtime/base/result.hpp"
#include "runtime/cluster/agent_inputs.hpp"
#include "runtime/cluster/master/log_host.hpp"
#include "runtime/observe/event.hpp"
#include "runtime/process/home.hpp"
#include "supervisors/event.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::conf {
struct loaded;
}

namespace cafnode::control {
class failover_board;
} // namespace cafnode::control

namespace cafnode::node {

/// Why a node cannot join its cluster.
struct join_fault {
  bool lasts = false; // another start will fail the same way
  std::string text;
};

/// A node's log on its disk, its sockets to other nodes, and their threads. All of it outlives the node's processes.
struct cluster_ports {
  cluster::cluster_log* log = nullptr;
  cluster::link_desk* links = nullptr;
  cluster::detector* beats = nullptr;
  process::home* links_home = nullptr; // the pools run here, so their messages to other nodes change no thread
  process::home* log_home = nullptr;
};

/// The files of the service for the cluster's configuration.
struct rollout_parts {
  std::shared_ptr<control::rollout::status_table> status;
  std::function<conf::loaded()> read_file;
  std::function<void(const control::rollout::applied_document&)> save;
};

/// Checkpoints of the pools, where they are not to have the usual size.
struct checkpoint_sizes {
  std::uint64_t entries = 0; // of the log between two
  std::size_t piece_bytes = 0;
};

/// What a node's part in its cluster gets from the machine.
struct cluster_parts {
  std::string cluster_name;
  cluster::agent_inputs agent; // without `links`, `beats`, `log`, `board`, `on_change` and `tenants`
  std::uint64_t log_seed = 0;  // another one at each start
  std::uint64_t pool_seed = 0; // likewise
  std::uint32_t cores = 1;
  const base::clock_source* lease_clock = nullptr;
  /// Opens the log and the sockets. The inputs lack `journal` and `kept`.
  std::function<base::result<cluster_ports, join_fault>(cluster::log_inputs)> open;

  std::function<void(observe::event)> publish;                // any thread; quick
  std::function<void(const observe::event&)> alert{};         // likewise; may be empty
  std::function<void(const std::string& why)> on_log_failure; // the node has to end
  std::shared_ptr<supervision::event_sink> tree_events{};     // may be null

  // A simulation leaves out what its run does not use.
  bool runs_pools = true;
  std::optional<rollout_parts> rollout{};
  std::optional<checkpoint_sizes> checkpoints{};
  std::shared_ptr<control::failover_board> failovers{};
};

} // namespace cafnode::node
