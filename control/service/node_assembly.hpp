#pragma once

#include "actors/session/depot.hpp"
#include "control/push/config_keeper.hpp"
#include "control/service/egress_part.hpp"
#include "control/service/order_service.hpp"
#include "control/service/strategy_service.hpp"

/// What every node is made of, on a real machine and in the simulation alike.
namespace cafnode::control {

/// What differs from one world to the other.
struct node_parts {
  session::depot_inputs sessions;
  config_outside config; // without `depot`, `board` and `pools`
  config_start start;
  process::home* config_home = nullptr;                  // where the configuration's process may wait for a disk
  std::shared_ptr<const pool::pool_board> pools{};       // null: the node is in no cluster
  std::shared_ptr<const cluster::cluster_board> nodes{}; // likewise
  std::function<void(observe::event)> tell{};            // of keys, halts and leases outside a cluster; may be empty
  std::function<void(observe::event, bool is_alert)> tell_egress{}; // of proxies; may be empty
};

/// The sessions of a node, the process that keeps its configuration, and its order service.
class assembled_node {
public:
  /// Dials nothing yet. `system` outlives it.
  assembled_node(caf::actor_system& system, node_parts parts);

  /// In a cluster, before `start`: nodes that share proxies divide their budgets there. `log` outlives the processes.
  void use_log(cluster::cluster_log& log, std::shared_ptr<const cluster::cluster_board> nodes) {
    egress_->use_log(log, std::move(nodes));
  }

  [[nodiscard]] const std::shared_ptr<egress::board>& egress() const noexcept { return egress_->board(); }

  /// Starts the supervisor tree, and gives its root; null: it could not be started.
  [[nodiscard]] caf::actor start();
  /// Asks all but the tree to end; the configuration first takes back what it has begun.
  void stop();

  [[nodiscard]] const std::shared_ptr<session::depot>& sessions() const noexcept { return sessions_; }

  /// Null after `stop`.
  [[nodiscard]] const caf::actor& config() const noexcept { return config_; }

  [[nodiscard]] const std::shared_ptr<order_service>& orders() const noexcept { return orders_; }

  [[nodiscard]] const std::shared_ptr<strategy_service>& strategies() const noexcept { return strategies_; }

private:
  caf::actor_system& system_;
  std::shared_ptr<session::depot> sessions_;
  std::shared_ptr<egress_part> egress_;
  caf::actor config_;
  std::shared_ptr<order_service> orders_;
  std::shared_ptr<strategy_service> strategies_;
};

} // namespace cafnode::control
