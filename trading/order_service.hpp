#pragma once

#include "actors/risk/rule_command.hpp"
#include "actors/session/board.hpp"
#include "trading/cancel_all.hpp"

#include <caf/fwd.hpp>

#include <memory>
#include <mutex>

namespace cafnode::cluster {
class cluster_board;
} // namespace cafnode::cluster

namespace cafnode::observe {
class registry;
} // namespace cafnode::observe

namespace cafnode::orders {
class order_records;
} // namespace cafnode::orders

namespace cafnode::process {
class home;
} // namespace cafnode::process

namespace cafnode::pool {
class pool_board;
} // namespace cafnode::pool

namespace cafnode::trading {

class dispatch_queue;
class order_dispatcher;

/// What the order service reads.
struct service_inputs {
  std::string node;
  std::shared_ptr<const session::board> board;
  std::shared_ptr<const pool::pool_board> pools{};       // null: the node is in no cluster
  std::shared_ptr<const cluster::cluster_board> nodes{}; // likewise
  process::home* home = nullptr;                         // the trading thread; null where none is bound
  observe::registry* metrics = nullptr; // null: requests are not counted; it outlives their completions
  std::shared_ptr<const orders::order_records> records{}; // of the node's own connections; may be null
};

/// The one way in for orders of a node, for the gateway, the control API and the simulation. It takes each request to
/// the gate of the node's own connection, or to the pools. Requests reach a gate in the order in which they were made
/// here.
///
/// Any thread; no call blocks. Each completion is called once, from any thread, within its deadline; that of a
/// cancel begins anew if the node stood still. `target` is a
/// connection or a pool; empty: the pool that has the order.
class order_service {
public:
  using milliseconds = std::chrono::milliseconds;
  using on_outcome = session::on_outcome;

  /// `system` outlives it.
  order_service(caf::actor_system& system, service_inputs inputs);
  order_service(const order_service&) = delete;
  order_service& operator=(const order_service&) = delete;
  ~order_service();

  /// For a supervisor: starts the process that serves the requests. Until then, each gets a temporary process.
  [[nodiscard]] caf::actor spawn_dispatcher(std::string label);

  void place(const std::string& target, session::place_order order, milliseconds deadline, on_outcome finish);
  void edit(const std::string& target, session::edit_order order, milliseconds deadline, on_outcome finish);
  void cancel(const std::string& target, session::cancel_order order, milliseconds deadline, on_outcome finish);
  /// Completes when no matching order is left, or shortly before the deadline with those that are.
  void cancel_all(cancel_all_request wanted, milliseconds deadline, on_cancelled finish);

  /// Changes keys, limits, halts or leases in the cluster's log. Completes when this node's risk board shows that.
  void change_rules(risk::command::any what, milliseconds deadline, on_outcome finish);

  /// The node ends. Requests are still served, but none waits for a dispatcher to be restarted.
  void close();

private:
  template<class Order>
  void ask(std::string_view kind, const std::string& target, Order&& order, milliseconds deadline, on_outcome finish);

  caf::actor_system& system_;
  std::shared_ptr<const service_inputs> inputs_;
  std::shared_ptr<dispatch_queue> queue_;
};

} // namespace cafnode::trading
