#pragma once

#include "actors/session/depot.hpp"
#include "conf/node_config.hpp"
#include "runtime/observe/event.hpp"

#include <caf/actor.hpp>

#include <functional>
#include <memory>
#include <mutex>

namespace cafnode::cluster {
class cluster_board;
class cluster_log;
} // namespace cafnode::cluster

namespace cafnode::pool {
class pool_board;
} // namespace cafnode::pool

namespace cafnode::node {

/// What a node's proxies are joined to.
struct egress_part_inputs {
  session::depot_inputs sessions; // with a board for the proxies
  std::shared_ptr<session::depot> depot;
  std::shared_ptr<const pool::pool_board> pools; // null: the node is in no cluster
  process::home* aside = nullptr;
  std::string node;
  std::function<void(observe::event, bool is_alert)> tell; // may be empty
};

/// Gives the proxies their configuration, and runs their supervisor tree from the moment that the node has any, or
/// an exchange that bans addresses. Any thread.
class egress_part {
public:
  /// Reads the bans that an earlier process has left. `system` outlives it.
  egress_part(caf::actor_system& system, egress_part_inputs inputs, const conf::node_config& config);

  /// In a cluster, before `start`. `log` outlives the processes.
  void use_log(cluster::cluster_log& log, std::shared_ptr<const cluster::cluster_board> nodes);

  /// Whether that is the label of its supervisor.
  [[nodiscard]] static bool is_root(std::string_view label) noexcept;

  void start();
  void want(const conf::node_config& config);
  void stop();

  /// Why the proxies that were wanted last do not work yet; empty: they do.
  [[nodiscard]] std::string why_unwell() const;

  [[nodiscard]] const std::shared_ptr<egress::board>& board() const noexcept { return in_.sessions.egress; }

private:
  void start_if_needed();

  caf::actor_system& system_;
  egress_part_inputs in_;
  std::mutex mutex_; // of what follows
  cluster::cluster_log* log_ = nullptr;
  std::shared_ptr<const cluster::cluster_board> nodes_;
  std::shared_ptr<session::connection_seat> seat_;
  caf::actor root_;
  bool is_needed_ = false;
  bool may_run_ = false;
};

} // namespace cafnode::node
