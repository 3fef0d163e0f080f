#include "runtime/observe/metric_names.hpp"

#include <array>

namespace cafnode::observe::metric {

std::vector<double> powers_of_two_us(std::size_t count) {
  std::vector<double> bounds;
  for (std::size_t i = 0; i < count; ++i)
    bounds.push_back(static_cast<double>(std::uint64_t{1} << i) / 1e6);
  return bounds;
}

namespace {

const std::array of_cluster{&cluster_nodes,
                            &member_cpu,
                            &member_memory,
                            &member_disk,
                            &member_connections,
                            &member_answer,
                            &member_lateness,
                            &member_clock_error,
                            &member_exchange_latency,
                            &link_latency,
                            &link_detection,
                            &false_alarms,
                            &false_alarm_time,
                            &cluster_refused,
                            &cluster_insecure,
                            &node_role,
                            &master_known,
                            &master_epoch,
                            &master_takeovers,
                            &master_lapses,
                            &master_step,
                            &log_index,
                            &log_write,
                            &pool_connections,
                            &pool_response,
                            &pool_bound,
                            &pool_cancel,
                            &pool_cancel_bound,
                            &pool_cancels_overdue,
                            &pool_fitness,
                            &pool_hedge,
                            &pool_hedge_stuck,
                            &pool_forecast};

} // namespace

std::vector<const metric_spec*> of_egress() {
  return {&proxy_state,      &proxy_score,         &proxy_latency,      &proxy_success,  &proxy_budget,
          &proxy_sockets,    &proxy_active,        &proxy_requests,     &proxy_failures, &proxy_checks,
          &egress_proxies,   &egress_connections,  &egress_waiting,     &egress_serving, &egress_logins_refused,
          &egress_rotations, &egress_list_failing, &egress_file_failing};
}

std::vector<const metric_spec*> all() {
  std::vector specs{&build_info,
                    &connections,
                    &connection_opens,
                    &handshakes,
                    &connection_closes,
                    &connection_live,
                    &connection_up,
                    &silence,
                    &connection_answer,
                    &connection_rtt,
                    &frames,
                    &frame_bytes,
                    &frame_faults,
                    &heartbeat_answers,
                    &heartbeats_missed,
                    &probes_sent,
                    &heartbeat_answer,
                    &exchange_rtt,
                    &orders,
                    &order_requests,
                    &reconcile,
                    &supervisor_restarts,
                    &supervisor_escalations,
                    &supervisor_budgets_exhausted,
                    &supervisor_circuits_opened,
                    &supervisor_stalled,
                    &supervisor_fenced,
                    &supervisor_away,
                    &circuits_open,
                    &zombies,
                    &tree_dropped,
                    &dead_letters,
                    &children,
                    &config_rejects,
                    &config_applied,
                    &config_version,
                    &config_drift,
                    &cluster_config_version,
                    &cluster_config_in_sync,
                    &log_dropped,
                    &events_published,
                    &events_lost,
                    &journal_ready,
                    &ready,
                    &chaos_allowed,
                    &chaos_active_faults,
                    &halts,
                    &positions_restricted,
                    &strategy_leases};
  specs.insert(specs.end(),
               {&process_cpu, &process_resident, &process_threads, &process_files, &process_files_max, &process_start});
  specs.insert(specs.end(), {&order_latency, &order_refusals, &fills, &rate_budget_used, &exposure, &position_value,
                             &position_unprotected, &day_profit, &limit_used, &margin_used, &liquidation_distance});
  specs.insert(specs.end(), {&history_failing, &history_gaps, &direct_requests, &longest_step});
  specs.insert(specs.end(), of_cluster.begin(), of_cluster.end());
  for (const auto& more : {of_egress(), std::vector{&disk_free, &disk_filling, &clock_ahead}})
    specs.insert(specs.end(), more.begin(), more.end());
  return specs;
}

} // namespace cafnode::observe::metric
