#pragma once

#include "actors/risk/rule_command.hpp"
#include "actors/session/order_messages.hpp"
#include "runtime/base/result.hpp"
#include "runtime/observe/event.hpp"

#include <caf/actor.hpp>

#include <memory>
#include <mutex>

namespace cafnode::cluster {
class cluster_board;
class master_board;
} // namespace cafnode::cluster

namespace cafnode::orders {
class order_records;
} // namespace cafnode::orders

namespace cafnode::pool {
class pool_board;
} // namespace cafnode::pool

namespace cafnode::session {
class board;
} // namespace cafnode::session

namespace cafnode::trading {

class account_service;
class order_service;
class strategy_service;
struct guard_state;

struct flatten_report {
  bool is_running = false; // the request's time is up, and the flatten goes on
  std::vector<risk::position_left> left{};
  std::vector<std::string> warnings{};
  bool stands = false; // the nodes go on closing what is left

  [[nodiscard]] bool is_flat() const noexcept { return !is_running && left.empty(); }
};

using flatten_result = base::result<flatten_report, session::order_outcome>;
using on_flattened = std::function<void(const flatten_result&)>;

struct guard_inputs {
  std::string node;
  bool is_clustered = false;
  std::shared_ptr<account_service> accounts;
  std::shared_ptr<order_service> orders;
  std::shared_ptr<strategy_service> strategies;
  std::function<void(observe::event)> tell{}; // may be empty
  std::shared_ptr<const session::board> board{};
  const base::clock_source* clock = nullptr;
  std::shared_ptr<const cluster::cluster_board> nodes{}; // both are null without a cluster
  std::shared_ptr<const cluster::master_board> master{};
  std::shared_ptr<orders::order_records> notes{};  // of the node's own journal; may be null
  std::shared_ptr<const pool::pool_board> pools{}; // null without a cluster
};

/// Watches the loss limits and the exits, and works on the targets that the rules give to this node. It also books
/// prices and funding. Both limits and targets are rules, so they outlive its process. Any thread.
class position_guard {
public:
  /// `system` outlives it.
  position_guard(caf::actor_system& system, guard_inputs inputs);
  position_guard(const position_guard&) = delete;
  position_guard& operator=(const position_guard&) = delete;

  /// For a supervisor: starts the process that does the work.
  [[nodiscard]] caf::actor spawn(std::string label);

  /// Halts at once, also without a master and without the guard's process. `finish` is called once, at the deadline or
  /// before.
  void flatten(risk::command::flatten wanted, std::chrono::milliseconds deadline, on_flattened finish);

  /// The rules have changed.
  void follow();

private:
  caf::actor_system& system_;
  guard_inputs inputs_;
  std::shared_ptr<guard_state> state_;
};

} // namespace cafnode::trading
