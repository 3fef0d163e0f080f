#pragma once

#include "actors/session/depot.hpp"
#include "apps/assembly/egress_part.hpp"
#include "control/push/config_keeper.hpp"
#include "trading/order_service.hpp"
#include "trading/position_guard.hpp"
#include "trading/strategy_service.hpp"

namespace cafnode::cluster {
class master_board;
}

namespace cafnode::gateway {
class gateway_service;
}

/// What every node is made of, on a real machine and in the simulation alike.
namespace cafnode::node {

class service_tree;
struct cluster_parts;
struct gateway_parts;
struct join_fault;

/// Where a node shows its cluster. All are null if it is in none.
struct cluster_boards {
  std::shared_ptr<cluster::cluster_board> nodes{};
  std::shared_ptr<cluster::master_board> master{};
  std::shared_ptr<pool::pool_board> pools{};
};

/// What every node gets from the machine.
struct node_parts {
  session::depot_inputs sessions; // without `master`
  control::config_outside config; // without `depot`, `board` and `pools`
  control::config_start start;
  process::home* aside = nullptr; // where processes may wait for a disk
  cluster_boards boards{};
  std::function<void(observe::event)> tell{}; // of keys, halts and leases outside a cluster; may be empty
  std::function<void(observe::event, bool is_alert)> tell_egress{}; // of proxies; may be empty
  observe::registry* metrics = nullptr;                             // null: order requests are not counted
  process::home* trading = nullptr;                                 // the trading thread; null where none is bound
};

/// A node: its sessions, configuration, order service, gateway, cluster and pools. Sockets, threads, disks and clocks
/// are given to it. The steps are separate calls so that a node has its ports before it dials anything.
class assembled_node {
public:
  /// An actor of the node that handles no message for this long is replaced by its supervisor.
  static constexpr std::chrono::seconds progress_within{4};

  /// Dials nothing yet. `system` outlives it.
  assembled_node(caf::actor_system& system, node_parts parts);
  assembled_node(const assembled_node&) = delete;
  assembled_node& operator=(const assembled_node&) = delete;
  ~assembled_node();

  /// Its actors run once the node has started. The caller gives it its URL, and hands it the clients' requests.
  [[nodiscard]] gateway::gateway_service& open_gateway(gateway_parts parts);
  /// After the gateway's loop has run its last.
  void close_gateway();

  /// In a cluster, before `start`: starts the agent, the log, the pools and the service for rollouts.
  [[nodiscard]] base::result<cluster::cluster_log*, join_fault> join(cluster_parts parts);
  /// Says good-bye to the other nodes.
  void leave();

  /// Whether this actor is the root of one of the trees of a node in `region`. The node ends with any of them.
  [[nodiscard]] static bool is_root(std::string_view label, std::string_view region);

  /// Starts the supervisor trees, and gives the root of the exchanges; null: it could not be started.
  [[nodiscard]] caf::actor start();
  /// Without a cluster, before `stop`: sends the strategies away and ends their leases, which starts the flattens that
  /// their keys ask for. No other node would carry those out.
  void end_strategies();
  /// Whether such a node still works on a flatten that is not overdue.
  [[nodiscard]] bool is_flattening() const;
  /// Asks all but the tree to end. Strategies are sent away first, and the configuration takes back what it has begun.
  void stop();

  [[nodiscard]] const std::shared_ptr<egress::board>& egress() const noexcept { return egress_->board(); }

  [[nodiscard]] const std::shared_ptr<session::depot>& sessions() const noexcept { return sessions_; }

  /// Reaches whichever incarnation runs. Null after `stop`.
  [[nodiscard]] const caf::actor& config() const noexcept { return config_; }

  [[nodiscard]] const std::shared_ptr<trading::order_service>& orders() const noexcept { return orders_; }

  [[nodiscard]] const std::shared_ptr<trading::strategy_service>& strategies() const noexcept { return strategies_; }

  [[nodiscard]] const std::shared_ptr<trading::position_guard>& guard() const noexcept { return guard_; }

private:
  caf::actor_system& system_;
  conf::node_config first_config_; // that it began with
  session::depot_inputs depot_;
  process::home* aside_;
  observe::registry* metrics_;
  cluster_boards boards_;
  std::shared_ptr<session::depot> sessions_;
  std::shared_ptr<egress_part> egress_;
  caf::actor config_;
  std::shared_ptr<trading::order_service> orders_;
  std::shared_ptr<trading::strategy_service> strategies_;
  std::shared_ptr<trading::position_guard> guard_;
  caf::actor cluster_root_;
  std::shared_ptr<trading::order_service> gateway_orders_;
  std::function<void(std::function<void()>)> run_on_gateway_;
  std::shared_ptr<gateway::gateway_service> gateway_;
  std::unique_ptr<service_tree> services_;
};

} // namespace cafnode::node
