#pragma once

#include "control/push/config_keeper.hpp"
#include "control/tree/services_root.hpp"
#include "gateway/gateway_service.hpp"
#include "trading/position_guard.hpp"

namespace cafnode::node {

/// The tree `services`: a node's long-running actors that belong to no exchange, no proxy and no cluster.
class service_tree {
public:
  /// `system` outlives it.
  service_tree(caf::actor_system& system, std::string_view region, std::shared_ptr<supervision::event_sink> events,
               std::uint64_t seed);

  /// Before `start`. The handle reaches whichever incarnation runs, until the tree ends.
  [[nodiscard]] caf::actor add_config(process::home* home, control::config_outside outside,
                                      control::config_start start);
  void add_trading(process::home* home, std::shared_ptr<trading::order_service> orders,
                   std::shared_ptr<trading::position_guard> guard,
                   std::shared_ptr<trading::strategy_service> strategies);
  /// The caller keeps `service` until the tree has ended.
  void add_gateway(process::home* home, gateway::gateway_service& service,
                   std::shared_ptr<trading::order_service> orders);

  void start();
  void stop();

private:
  [[nodiscard]] supervision::supervisor_plan plan_below(const std::string& path, std::string role) const;
  void add(supervision::child_spec child);

  caf::actor_system& system_;
  supervision::supervisor_plan plan_; // the root's
  std::shared_ptr<process::mailbox> config_mailbox_;
  std::uint32_t branches_ = 0;
  caf::actor root_;
};

} // namespace cafnode::node
