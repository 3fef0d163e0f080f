#pragma once

#include "apps/assembly/cluster_parts.hpp"

namespace cafnode::node {

/// Logs and publishes what a node's cluster, pools and rollouts report, and raises their alerts. Any thread.
class cluster_events {
public:
  /// `clock` outlives it.
  cluster_events(const base::clock_source& clock, const cluster_parts& parts);

  void on_member(const cluster::member_row& row, std::optional<cluster::member_state> before) const;
  void on_role(const consensus::log_status& now, consensus::node_role before, bool is_takeover) const;
  void on_log_alarm(const consensus::log_alarm& alarm) const;
  void on_log_failure(const std::string& why) const;
  void on_pool(observe::event happened, bool is_alert) const;
  void on_rollout(observe::event happened) const;

private:
  const base::clock_source* clock_;
  std::function<void(observe::event)> publish_;
  std::function<void(const observe::event&)> alert_;
  std::function<void(const std::string&)> on_log_failure_;
  std::shared_ptr<control::failover_board> failovers_; // null: none are recorded
};

} // namespace cafnode::node
