#pragma once

#include "apps/node/cluster_settings.hpp"
#include "apps/node/control.hpp"
#include "apps/node/sight.hpp"
#include "conf/node_config.hpp"
#include "control/control_actions.hpp"
#include "control/rollout/status_table.hpp"
#include "runtime/base/result.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/host/actor_host.hpp"
#include "runtime/process/system_config.hpp"

#include <functional>
#include <memory>
#include <string>

namespace cafnode::cluster {
class cluster_log;
}

namespace cafnode::node {

class assembled_node;

/// What the cluster's part of a node works with. All of it outlives that.
struct cluster_inputs {
  host::actor_host* host = nullptr;
  const conf::node_config* config = nullptr; // with the node's name
  std::string state_folder;
  std::uint64_t seed = 1;
  std::shared_ptr<cluster::cluster_board> board;
  node_sight* sight = nullptr;
  control_server* control = nullptr; // answers what other nodes ask
  std::shared_ptr<cluster::master_board> master;
  std::function<void()> end_node; // any thread
  const node_options* options = nullptr;
  assembled_node* core = nullptr;
  std::shared_ptr<control::rollout::status_table> cluster_config;
};

/// The node's place in its cluster: its ports, and the way to its agent and its log.
class cluster_part {
public:
  virtual ~cluster_part() = default; // after the processes have ended

  virtual void ask_master(consensus::wish wanted, consensus::on_answer answered) = 0;
  virtual void watch_log(cluster::log_watch wanted) = 0;
  [[nodiscard]] virtual cluster::cluster_log& cluster_log() = 0;

  virtual void change(cluster::member_wish wish, std::chrono::milliseconds deadline,
                      const control::completion<control::done>& finish) = 0;

  /// Puts a question to another node's control API.
  virtual void ask(const std::string& node, std::string question, std::chrono::milliseconds deadline,
                   const control::completion<std::string>& finish) = 0;
};

/// With the clock that leases are measured by on this machine.
[[nodiscard]] std::shared_ptr<cluster::master_board> make_master_board();

/// What CAF has to be told before the system of a cluster's node starts.
void prepare_cluster(process::system_config& config);

/// Lets the control API reach other nodes, once `part` is there.
void add_cluster(control::control_actions& actions, caf::actor_system& system,
                 const std::unique_ptr<cluster_part>& part);

/// Starts it, where why_no_cluster has nothing against that. A port that is taken is a fault. A certificate that has
/// ended, or that a late clock calls not begun, keeps the node from the others and from nothing else.
[[nodiscard]] base::result<std::unique_ptr<cluster_part>, control_failure> join_cluster(cluster_inputs inputs);

} // namespace cafnode::node
