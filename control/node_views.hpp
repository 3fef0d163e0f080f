#pragma once

#include "actors/session/board.hpp"
#include "control/events/alarm_tally.hpp"
#include "control/tree/tree_view.hpp"
#include "runtime/observe/event_log.hpp"
#include "runtime/process/dead_letters.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace cafnode::cluster {

class cluster_board;
class master_board;

} // namespace cafnode::cluster

namespace cafnode::pool {
class pool_board;
}

namespace cafnode::risk {
class risk_board;
} // namespace cafnode::risk

namespace cafnode::egress {
class board;
} // namespace cafnode::egress

namespace cafnode::faults {

class fault_desk;

} // namespace cafnode::faults

namespace cafnode::history {
class service;
} // namespace cafnode::history

namespace cafnode::orders {

class instrument_book;
class order_records;

} // namespace cafnode::orders

namespace cafnode::control {

struct dashboard_inputs;
class failover_board;

/// How far the node is in its own life.
enum class node_stage : std::uint8_t { starting, serving, draining };

/// The stage, set by the node's program and read by any thread.
using node_stage_cell = std::atomic<node_stage>;

/// What never changes while a node runs.
struct node_facts {
  std::string name;
  std::string region;
  std::string version;
  std::int64_t pid = 0;
  base::moment started;
};

/// Runs a function later on the control thread, the one that serves HTTP; from any thread.
using post_function = std::function<void(std::function<void()>)>;

/// All that the control API reads. Nothing in it asks an actor; only the pointers that say so may be null.
struct node_views {
  node_facts facts;
  std::shared_ptr<const node_stage_cell> stage;
  std::shared_ptr<const base::clock_source> clock;
  std::shared_ptr<const session::board> board;
  std::shared_ptr<const tree_view> tree;
  std::shared_ptr<observe::event_log> events;
  std::function<std::string()> metrics_text;                 // Prometheus text format 0.0.4
  std::function<process::dead_letter_report()> dead_letters; // may be empty
  post_function post;
  std::shared_ptr<faults::fault_desk> chaos; // null: faults are not allowed here

  /// What the exchanges list, by their names. May be empty.
  std::function<std::map<std::string, std::shared_ptr<const orders::instrument_book>>()> instruments = {};

  std::shared_ptr<const orders::order_records> records = {}; // null: fills are not told here

  std::shared_ptr<const cluster::cluster_board> cluster = {}; // null: the node is in none
  std::shared_ptr<const cluster::master_board> master = {};   // likewise
  std::shared_ptr<const pool::pool_board> pools = {};         // likewise

  std::shared_ptr<dashboard_inputs> dashboard = {};  // null: no page, no places and no timers
  std::shared_ptr<const risk::risk_board> risk = {}; // null: there are no keys, limits or halts
  std::string gateway_url = {};                      // "ws://127.0.0.1:7610"; empty: there is none

  /// Why the node is not on the cluster's configuration yet; empty: it is. May be empty.
  std::function<std::string()> why_not_configured = {};

  std::shared_ptr<egress::board> egress = {}; // its commands do not wait either; null: there are no proxies

  /// Which version of the cluster's configuration the node refuses, and why; empty: none. May be empty.
  std::function<std::string()> why_config_refused = {};

  /// Set by the gateway while it has no room for another socket.
  std::shared_ptr<std::atomic<bool>> is_gateway_full = std::make_shared<std::atomic<bool>>(false);

  std::shared_ptr<standing_alarms> alarms = std::make_shared<standing_alarms>(); // among `events`

  std::shared_ptr<history::service> history = {}; // null: it is not told here

  /// See trading::strategy_pools. May be empty.
  std::function<std::vector<std::string>()> strategy_pools = {};
  std::shared_ptr<failover_board> failovers = {}; // null: the node is in no cluster
};

} // namespace cafnode::control
