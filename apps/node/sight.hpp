#pragma once

#include "actors/session/board.hpp"
#include "conf/node_config.hpp"
#include "control/node_views.hpp"
#include "control/telemetry/telemetry.hpp"
#include "runtime/faults/fault_desk.hpp"
#include "runtime/host/io_engine.hpp"
#include "runtime/observe/metrics.hpp"
#include "runtime/process/services.hpp"

#include <memory>

namespace cafnode::node {

class alert_sink;

/// Everything by which a node can be seen: what its tree and its sessions write to, and what the control API reads.
struct node_sight {
  /// `clock` outlives it.
  node_sight(const conf::node_config& config, const base::clock_source& clock);

  /// Shows what `services` know as well; they outlive the last look at the views and metrics.
  void look_at(const process::services& services);

  /// Shows the faults that are under way. Before the control API is opened.
  void look_at(std::shared_ptr<faults::fault_desk> desk);

  /// Shows the handshakes of all I/O threads. Before the first dial, or at any time later.
  void look_at(host::io_engine& engine);

  /// Shows whether orders can be written down.
  void look_at(const std::shared_ptr<const orders::order_records>& records);

  /// Shows the cluster. Before the control API is opened.
  void look_at(const std::shared_ptr<const cluster::cluster_board>& nodes,
               const std::shared_ptr<const cluster::master_board>& master);

  /// Sends alerts to the hooks for as long as `alerts` is kept. After the log is opened, and before any actor runs.
  void open_alerts(const conf::node_config& config);

  observe::registry metrics;
  std::shared_ptr<control::node_stage_cell> stage;
  std::shared_ptr<session::board> board;
  std::shared_ptr<control::tree_view> tree;
  std::shared_ptr<control::telemetry> told;
  std::shared_ptr<alert_sink> alerts;
  std::shared_ptr<risk::risk_board> risk;
  std::shared_ptr<egress::board> egress;
  std::shared_ptr<pool::pool_board> pools; // null: the node is in no cluster
  control::node_views views;               // refers to `metrics`
};

/// Shows the alarms that earlier processes have left. The hooks get the latest again, since the end of its process may
/// have kept it from them. After `open_alerts`.
void recall_alarms(const node_sight& sight, const orders::order_records& records);

/// Stores the alarms now, and after each change. Only once the trading thread runs.
void store_alarms(const node_sight& sight, const std::shared_ptr<orders::order_records>& records);

} // namespace cafnode::node
