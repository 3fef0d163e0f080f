#pragma once

#include "actors/session/order_messages.hpp"
#include "control/push/config_messages.hpp"
#include "runtime/base/result.hpp"
#include "runtime/cluster/master/log_watch.hpp"
#include "runtime/cluster/members/member.hpp"
#include "runtime/consensus/group/wish.hpp"
#include "runtime/net/http_server.hpp"
#include "supervisors/management.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::trading {
class order_service;
class position_guard;
class strategy_service;
} // namespace cafnode::trading

namespace cafnode::control {

/// Why something that was asked for did not come about.
enum class action_fault : std::uint8_t {
  not_found = 1,   // nothing has this name
  unavailable = 2, // it is there, but not in a state to do this (a connection that is not live)
  timed_out = 3,   // no answer within the deadline: it may still happen
  refused = 4,     // it says no, whatever its state
  busy = 5,        // too many wait for it already
  start_failed = 6,
};

struct action_failure {
  action_fault fault = action_fault::not_found;
  std::string text;   // a sentence for the one who asked
  std::string hint{}; // what to do about it; empty: what fits the fault
};

/// How the control API tells of an outcome that is not done.
[[nodiscard]] action_failure action_failure_of(const session::order_outcome& failed);

struct done {};

template<class Value>
using completion = std::function<void(base::result<Value, action_failure>)>;

/// How an actor is brought to its end from outside.
enum class kill_how : std::uint8_t {
  brutal, // at once, without its own say: what a crash looks like to its supervisor
  asked,  // asked to stop, as its supervisor would
};

/// A planned restart of one child (supervision::replace_child).
struct restart_command {
  std::string supervisor; // path
  std::string child;
  std::optional<supervision::replacement> how; // none: as its spec says
};

/// It went through: `started`, or `ignored` when its factory had nothing to run.
struct restart_done {
  supervision::answer_code code = supervision::answer_code::started;
};

/// All that the control API can do to the node, wired by the program that has the actors. Each is called on the control
/// thread and must not block. A completion is called exactly once, from any thread, within the deadline it was given;
/// an empty function answers 501.
struct control_actions {
  using milliseconds = std::chrono::milliseconds;

  /// Ends the actor at a path of the supervisor tree. False: there is no such actor now.
  std::function<bool(const std::string& path, kill_how how)> kill;

  /// Has a child restarted by its supervisor; completes when all that share its fate are up.
  std::function<void(restart_command, milliseconds deadline, completion<restart_done>)> restart;

  /// Closes a connection's socket; its supervisor dials again.
  std::function<void(const std::string& connection, milliseconds deadline, completion<done>)> close_connection;

  /// Has a connection compare what it knows of its open orders with what the exchange says; completes once that is
  /// begun.
  std::function<void(const std::string& connection, milliseconds deadline, completion<done>)> reconcile;

  /// What somebody wants of the configuration. One that is not answered in time goes on all the same.
  std::function<void(config_wish, milliseconds deadline, completion<config_answer>)> config;

  std::shared_ptr<trading::order_service> orders;        // null: the node takes no orders here
  std::shared_ptr<trading::strategy_service> strategies; // null: it has no keys, limits or halts

  // The cluster; empty where the node is in none.
  std::function<void(cluster::member_wish, milliseconds deadline, completion<done>)> change_member;

  /// Puts a question (cluster/relay.hpp) to another node's control API.
  std::function<void(const std::string& node, std::string question, milliseconds deadline, completion<std::string>)>
      ask_node;

  std::function<void(consensus::wish, consensus::on_answer)> ask_master;
  std::function<void(cluster::log_watch)> watch_log;
  /// Moves a connection of a pool to that node, or to the fittest. Completes with a sentence when it is live there.
  std::function<void(const std::string& connection, std::string node, bool by_force, milliseconds deadline,
                     completion<std::string>)>
      move_connection;

  /// Ends this process as a crash would, once the caller has had time to read its answer.
  std::function<void()> kill_node;

  /// Has the gateway answer a request about itself or about market data; empty: the node has none.
  net::http_handler ask_gateway;

  /// As `config`, for the whole cluster. A rollout that outlasts `wait` goes on, and the answer says so.
  std::function<void(config_wish, milliseconds wait, milliseconds deadline, completion<config_answer>)> cluster_config;

  /// Has a pool use the key that its secret files hold now. Completes with a sentence.
  std::function<void(const std::string& pool, bool by_force, milliseconds deadline, completion<std::string>)>
      rotate_pool_key;

  /// Answers the requests for a backup; empty: the node makes none.
  net::http_handler backup;

  std::shared_ptr<trading::position_guard> guard; // null: the node cannot flatten
};

} // namespace cafnode::control
