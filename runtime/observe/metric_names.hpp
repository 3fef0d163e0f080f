#pragma once

#include "runtime/observe/metrics.hpp"

#include <vector>

/// Every metric of a node, so that names, units and labels are chosen once and checked together. Labels take values
/// from small sets only: never a path, an order or an instrument.
namespace cafnode::observe::metric {

/// The bounds of a histogram of durations: 1 us, 2 us, 4 us and so on, so many of them, in seconds.
[[nodiscard]] std::vector<double> powers_of_two_us(std::size_t count);

inline const metric_spec build_info{
    metric_kind::gauge, "caf_node_build_info", "Always 1; the labels say what runs.", {"version"}, {}};
inline const metric_spec connections{
    metric_kind::gauge, "caf_node_connections", "Connections by phase.", {"exchange", "phase"}, {}};
inline const metric_spec connection_opens{
    metric_kind::counter, "caf_node_connection_opens_total", "WebSockets that opened.", {"exchange"}, {}};
inline const metric_spec handshakes{metric_kind::gauge,
                                    "caf_node_handshakes",
                                    "Handshakes (TCP, TLS, upgrade) that are under way, and that wait for their turn.",
                                    {"state"},
                                    {}};
inline const metric_spec connection_closes{metric_kind::counter,
                                           "caf_node_connection_closes_total",
                                           "WebSockets that closed, by cause.",
                                           {"exchange", "cause"},
                                           {}};
inline const metric_spec connection_live{metric_kind::histogram,
                                         "caf_node_connection_live_seconds",
                                         "From a loss to live again.",
                                         {"exchange"},
                                         {0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60}};
inline const metric_spec connection_up{
    metric_kind::gauge, "caf_node_connection_up", "1 when the connection is live.", {"exchange", "connection"}, {}};
inline const metric_spec silence{metric_kind::gauge,
                                 "caf_node_connection_silence_seconds",
                                 "How long a live connection has received nothing; 0 when it is not live.",
                                 {"exchange", "connection"},
                                 {}};
inline const metric_spec connection_answer{metric_kind::gauge,
                                           "caf_node_connection_heartbeat_answer_seconds",
                                           "From a heartbeat's arrival to its answer, since the node started.",
                                           {"exchange", "connection", "quantile"},
                                           {}};
inline const metric_spec connection_rtt{metric_kind::gauge,
                                        "caf_node_connection_rtt_seconds",
                                        "From a heartbeat's answer to the exchange's reply, since the node started.",
                                        {"exchange", "connection", "quantile"},
                                        {}};
inline const metric_spec frames{
    metric_kind::counter, "caf_node_frames_total", "Frames by direction.", {"exchange", "direction"}, {}};
inline const metric_spec frame_bytes{
    metric_kind::counter, "caf_node_frame_bytes_total", "Bytes in frames by direction.", {"exchange", "direction"}, {}};
inline const metric_spec frame_faults{
    metric_kind::counter, "caf_node_frame_faults_total", "What could not be read, by kind.", {"exchange", "kind"}, {}};
inline const metric_spec heartbeat_answers{
    metric_kind::counter, "caf_node_heartbeat_answers_total", "Heartbeats answered.", {"exchange"}, {}};
inline const metric_spec heartbeats_missed{
    metric_kind::counter, "caf_node_heartbeats_missed_total", "Heartbeats not answered in time.", {"exchange"}, {}};
inline const metric_spec probes_sent{metric_kind::counter,
                                     "caf_node_probes_sent_total",
                                     "Questions after a sign of life, asked because of a silence.",
                                     {"exchange"},
                                     {}};
inline const metric_spec heartbeat_answer{metric_kind::histogram,
                                          "caf_node_heartbeat_answer_seconds",
                                          "From a heartbeat's arrival to its answer.",
                                          {"exchange"},
                                          powers_of_two_us(25)};
inline const metric_spec exchange_rtt{metric_kind::histogram,
                                      "caf_node_exchange_rtt_seconds",
                                      "From a heartbeat's answer to the exchange's reply.",
                                      {"exchange"},
                                      powers_of_two_us(25)};
inline const metric_spec orders{
    metric_kind::gauge, "caf_node_orders", "Orders by state, those in doubt among them.", {"exchange", "state"}, {}};
inline const metric_spec direct_requests{
    metric_kind::counter,
    "caf_node_direct_requests_total",
    "Orders and edits at the home of a direct pool: `ahead` of the log, or why they waited for it.",
    {"exchange", "way"},
    {}};
inline const metric_spec longest_step{metric_kind::gauge,
                                      "caf_node_trading_longest_step_seconds",
                                      "Processor time of the trading thread's longest cycle in the last 30 to 60 s.",
                                      {},
                                      {}};
inline const metric_spec order_requests{metric_kind::counter,
                                        "caf_node_order_requests_total",
                                        "Order requests by kind and outcome.",
                                        {"exchange", "kind", "outcome"},
                                        {}};
inline const metric_spec order_latency{metric_kind::histogram,
                                       "caf_node_order_latency_seconds",
                                       "From sending an order, edit or cancel to the exchange's answer.",
                                       {"exchange"},
                                       powers_of_two_us(25)};
inline const metric_spec order_refusals{metric_kind::counter,
                                        "caf_node_order_refusals_total",
                                        "Order requests to this node that it or the exchange refused.",
                                        {"reason"},
                                        {}};
inline const metric_spec fills{metric_kind::counter,
                               "caf_node_fills_total",
                               "Fills of all pools, and of this node's own connections.",
                               {"of"},
                               {}};
inline const metric_spec rate_budget_used{metric_kind::gauge,
                                          "caf_node_rate_budget_used_ratio",
                                          "Of this node's budget for orders, in the busiest account.",
                                          {"exchange"},
                                          {}};
inline const metric_spec exposure{metric_kind::gauge,
                                  "caf_node_exposure",
                                  "The net value of the pools' positions in a coin; short is negative.",
                                  {"coin", "currency"},
                                  {}};
inline const metric_spec position_value{metric_kind::gauge,
                                        "caf_node_position_value",
                                        "The value of a position; short is negative.",
                                        {"scope", "pool", "instrument", "currency"},
                                        {}};
inline const metric_spec position_unprotected{metric_kind::gauge,
                                              "caf_node_position_unprotected_ratio",
                                              "The part of a position that no protective stop covers.",
                                              {"scope", "pool", "instrument"},
                                              {}};
inline const metric_spec day_profit{metric_kind::gauge,
                                    "caf_node_day_profit",
                                    "The profit of a key or a pool since midnight UTC.",
                                    {"scope", "currency"},
                                    {}};
inline const metric_spec history_failing{
    metric_kind::gauge, "caf_node_history_failing", "1 while the history cannot be written.", {}, {}};
inline const metric_spec history_gaps{
    metric_kind::gauge, "caf_node_history_gaps", "Spans of time for which the history lacks rows.", {}, {}};
inline const metric_spec disk_free{
    metric_kind::gauge, "caf_node_disk_free_bytes", "Free room on the state folder's disk.", {}, {}};
inline const metric_spec disk_filling{
    metric_kind::gauge, "caf_node_disk_filling", "1 while the state folder's disk is short of room.", {}, {}};
inline const metric_spec clock_ahead{
    metric_kind::gauge,
    "caf_node_clock_ahead_seconds",
    "How far the host's clock is ahead of the confirmed time; 0 within a second, or if unknown.",
    {},
    {}};
inline const metric_spec limit_used{metric_kind::gauge,
                                    "caf_node_limit_used_ratio",
                                    "Of a limit of a key or a pool: loss, position.",
                                    {"scope", "limit"},
                                    {}};
inline const metric_spec margin_used{metric_kind::gauge,
                                     "caf_node_margin_used_ratio",
                                     "An account's margin as a part of its equity: initial, maintenance.",
                                     {"account", "currency", "margin"},
                                     {}};
inline const metric_spec liquidation_distance{metric_kind::gauge,
                                              "caf_node_liquidation_distance_ratio",
                                              "From the mark price to a position's liquidation price.",
                                              {"account", "instrument"},
                                              {}};
inline const metric_spec reconcile{metric_kind::histogram,
                                   "caf_node_reconcile_seconds",
                                   "How long a reconciliation took.",
                                   {"exchange"},
                                   {0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10}};
inline const metric_spec supervisor_restarts{metric_kind::counter,
                                             "caf_node_supervisor_restarts_total",
                                             "Children started again, by the reason of their end.",
                                             {"supervisor", "child", "reason"},
                                             {}};
inline const metric_spec supervisor_escalations{
    metric_kind::counter, "caf_node_supervisor_escalations_total", "Supervisors that gave up.", {"supervisor"}, {}};
inline const metric_spec supervisor_budgets_exhausted{metric_kind::counter,
                                                      "caf_node_supervisor_budgets_exhausted_total",
                                                      "Restarts for which the budget of their reason had no room.",
                                                      {"supervisor"},
                                                      {}};
inline const metric_spec supervisor_circuits_opened{metric_kind::counter,
                                                    "caf_node_supervisor_circuits_opened_total",
                                                    "Circuits of children that opened, again or for the first time.",
                                                    {"supervisor"},
                                                    {}};
inline const metric_spec supervisor_stalled{metric_kind::counter,
                                            "caf_node_supervisor_stalled_total",
                                            "Children killed because they made no progress.",
                                            {"supervisor"},
                                            {}};
inline const metric_spec supervisor_fenced{metric_kind::counter,
                                           "caf_node_supervisor_fenced_total",
                                           "Processes given up because not even a kill ended them.",
                                           {"supervisor"},
                                           {}};
inline const metric_spec supervisor_away{metric_kind::histogram,
                                         "caf_node_supervisor_away_seconds",
                                         "From a failure until all that it took down were up again.",
                                         {"supervisor"},
                                         {0.001, 0.01, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300}};
inline const metric_spec circuits_open{
    metric_kind::gauge, "caf_node_circuits_open", "Children whose circuit is open or half open.", {}, {}};
inline const metric_spec zombies{
    metric_kind::gauge, "caf_node_zombies", "Processes that were given up and are still there.", {}, {}};
inline const metric_spec tree_dropped{metric_kind::counter,
                                      "caf_node_tree_rows_dropped_total",
                                      "Events of children for which the tree view had no room.",
                                      {},
                                      {}};
inline const metric_spec dead_letters{
    metric_kind::counter, "caf_node_dead_letters_total", "Messages that reached nobody.", {"kind"}, {}};
inline const metric_spec children{
    metric_kind::gauge, "caf_node_children", "Supervisors and workers by state.", {"state"}, {}};
inline const metric_spec config_rejects{
    metric_kind::counter, "caf_node_config_rejects_total", "Configurations that were read again and refused.", {}, {}};
inline const metric_spec config_applied{metric_kind::gauge,
                                        "caf_node_config_last_apply_timestamp_seconds",
                                        "When the configuration in force was applied, in Unix time.",
                                        {},
                                        {}};
inline const metric_spec config_version{
    metric_kind::gauge, "caf_node_config_version", "The version of the configuration in force.", {}, {}};
inline const metric_spec config_drift{
    metric_kind::gauge, "caf_node_config_drift", "Whether the node's file differs from what is in force.", {}, {}};
inline const metric_spec cluster_config_version{metric_kind::gauge,
                                                "caf_node_cluster_config_version",
                                                "The version of the cluster's configuration that this node runs.",
                                                {},
                                                {}};
inline const metric_spec cluster_config_in_sync{metric_kind::gauge,
                                                "caf_node_cluster_config_in_sync",
                                                "Whether this node runs the version that the cluster names for it.",
                                                {},
                                                {}};
inline const metric_spec log_dropped{
    metric_kind::counter, "caf_node_log_lines_dropped_total", "Log lines lost, by reason.", {"reason"}, {}};
inline const metric_spec events_published{metric_kind::counter, "caf_node_events_total", "Events published.", {}, {}};
inline const metric_spec events_lost{
    metric_kind::counter, "caf_node_event_subscriber_lost_total", "Events that a slow subscriber did not get.", {}, {}};
inline const metric_spec journal_ready{metric_kind::gauge,
                                       "caf_node_journal_ready",
                                       "1 when orders can be written down; otherwise none is taken.",
                                       {},
                                       {}};
inline const metric_spec cluster_nodes{
    metric_kind::gauge, "caf_node_cluster_nodes", "Nodes of the cluster, by how this one sees them.", {"state"}, {}};
inline const metric_spec member_cpu{metric_kind::gauge,
                                    "caf_node_member_cpu_usage_ratio",
                                    "Of one core, by the process of each node that is heard.",
                                    {"member"},
                                    {}};
inline const metric_spec member_memory{
    metric_kind::gauge, "caf_node_member_memory_usage_ratio", "Of the memory of its machine.", {"member"}, {}};
inline const metric_spec member_disk{
    metric_kind::gauge, "caf_node_member_disk_usage_ratio", "Of the disk of its state folder.", {"member"}, {}};
inline const metric_spec member_connections{metric_kind::gauge,
                                            "caf_node_member_connections",
                                            "Its exchange connections: total, live, failed.",
                                            {"member", "which"},
                                            {}};
inline const metric_spec member_answer{metric_kind::gauge,
                                       "caf_node_member_heartbeat_answer_seconds",
                                       "How soon it answers heartbeats of exchanges: mean, p99.",
                                       {"member", "which"},
                                       {}};
inline const metric_spec member_lateness{metric_kind::gauge,
                                         "caf_node_member_lateness_seconds",
                                         "How late its own heartbeats were at worst, lately.",
                                         {"member"},
                                         {}};
inline const metric_spec member_clock_error{metric_kind::gauge,
                                            "caf_node_member_clock_error_seconds",
                                            "At most, as its kernel says; absent where nothing sets the clock.",
                                            {"member"},
                                            {}};
inline const metric_spec member_exchange_latency{metric_kind::gauge,
                                                 "caf_node_member_exchange_latency_seconds",
                                                 "From it to an exchange and back.",
                                                 {"member", "exchange"},
                                                 {}};
inline const metric_spec link_latency{
    metric_kind::gauge, "caf_node_link_network_latency_seconds", "From this node to another and back.", {"member"}, {}};
inline const metric_spec link_detection{metric_kind::gauge,
                                        "caf_node_link_detection_seconds",
                                        "How long that node may be silent before it is suspect.",
                                        {"member"},
                                        {}};
inline const metric_spec false_alarms{
    metric_kind::counter, "caf_node_detector_false_alarms_total", "Silences of other nodes that ended.", {}, {}};
inline const metric_spec false_alarm_time{
    metric_kind::counter, "caf_node_detector_false_alarm_seconds_total", "How long they lasted.", {}, {}};
inline const metric_spec cluster_refused{metric_kind::counter,
                                         "caf_node_cluster_refused_total",
                                         "What was not taken: datagram, unknown_parcel, too_long, log_packet.",
                                         {"what"},
                                         {}};
inline const metric_spec cluster_insecure{
    metric_kind::gauge, "caf_node_cluster_insecure", "1 when nodes have no certificates (--insecure-dev).", {}, {}};
inline const metric_spec node_role{
    metric_kind::gauge, "caf_node_role", "1 for the role that this node has: MASTER, HEDGE, STANDBY.", {"role"}, {}};
inline const metric_spec master_known{
    metric_kind::gauge, "caf_node_master_known", "1 while this node knows a master.", {}, {}};
inline const metric_spec master_epoch{
    metric_kind::gauge, "caf_node_master_epoch", "The latest epoch that this node knows.", {}, {}};
inline const metric_spec master_takeovers{
    metric_kind::counter, "caf_node_master_takeovers_total", "Epochs in which this node has become master.", {}, {}};
inline const metric_spec master_lapses{metric_kind::counter,
                                       "caf_node_master_lease_lapses_total",
                                       "How often its lease ran out and was then renewed.",
                                       {},
                                       {}};
inline const metric_spec master_step{
    metric_kind::gauge, "caf_node_master_takeover_seconds", "When each step of its takeover was done.", {"step"}, {}};
inline const metric_spec log_index{
    metric_kind::gauge, "caf_node_cluster_log_index", "How far its log is: last, durable, commit.", {"what"}, {}};
inline const metric_spec log_write{
    metric_kind::gauge, "caf_node_cluster_log_write_seconds", "How long its last synced write took.", {}, {}};
inline const metric_spec pool_connections{
    metric_kind::gauge, "caf_node_pool_connections", "Of a pool: total, healthy, failed.", {"pool", "state"}, {}};
inline const metric_spec pool_response{
    metric_kind::gauge, "caf_node_pool_response_seconds", "Round trips: avg, p99.", {"pool", "of"}, {}};
inline const metric_spec pool_bound{
    metric_kind::gauge, "caf_node_pool_bound_seconds", "After a loss: proven, live_again.", {"pool", "until"}, {}};
inline const metric_spec pool_cancel{metric_kind::histogram,
                                     "caf_node_pool_cancel_seconds",
                                     "From a cancel, a halt or the end of a lease until the order is known to be gone.",
                                     {"pool"},
                                     {0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 20, 60, 120, 300}};
inline const metric_spec pool_cancel_bound{metric_kind::gauge,
                                           "caf_node_pool_cancel_bound_seconds",
                                           "The stated bound of that time, for the orders that are open now.",
                                           {"pool"},
                                           {}};
inline const metric_spec pool_cancels_overdue{
    metric_kind::gauge, "caf_node_pool_cancels_overdue", "Unwanted orders that have passed that bound.", {"pool"}, {}};
inline const metric_spec pool_fitness{
    metric_kind::gauge, "caf_node_pool_fitness", "Of a node for a pool, 0 to 1.", {"pool", "member"}, {}};
inline const metric_spec pool_forecast{metric_kind::gauge,
                                       "caf_node_pool_forecast_seconds",
                                       "Until a rising measurement reaches its limit.",
                                       {"pool", "member", "trend"},
                                       {}};
inline const metric_spec pool_hedge{metric_kind::gauge,
                                    "caf_node_pool_hedge_amount",
                                    "Of a hedge rule: owed, open, hedged.",
                                    {"pool", "instrument", "to", "state"},
                                    {}};
inline const metric_spec pool_hedge_stuck{metric_kind::gauge,
                                          "caf_node_pool_hedge_stuck",
                                          "1 while a hedge rule needs a person.",
                                          {"pool", "instrument", "to"},
                                          {}};
inline const metric_spec proxy_state{metric_kind::gauge,
                                     "caf_node_proxy_state",
                                     "1 for the state that a proxy is in.",
                                     {"exchange", "group", "proxy", "state"},
                                     {}};
inline const metric_spec proxy_score{metric_kind::gauge,
                                     "caf_node_proxy_score_ratio",
                                     "1 is best: total, latency, success, budget.",
                                     {"exchange", "group", "proxy", "factor"},
                                     {}};
inline const metric_spec proxy_latency{metric_kind::gauge,
                                       "caf_node_proxy_latency_seconds",
                                       "Through a proxy; absent until measured.",
                                       {"exchange", "group", "proxy"},
                                       {}};
inline const metric_spec proxy_success{metric_kind::gauge,
                                       "caf_node_proxy_success_ratio",
                                       "Of its recent dials and checks.",
                                       {"exchange", "group", "proxy"},
                                       {}};
inline const metric_spec proxy_budget{metric_kind::gauge,
                                      "caf_node_proxy_budget_used_ratio",
                                      "Of this node's budget at its address.",
                                      {"exchange", "group", "proxy"},
                                      {}};
inline const metric_spec proxy_sockets{metric_kind::gauge,
                                       "caf_node_proxy_sockets",
                                       "That this node has at its address.",
                                       {"exchange", "group", "proxy"},
                                       {}};
inline const metric_spec proxy_active{
    metric_kind::gauge, "caf_node_proxy_active", "1 when a connection uses it.", {"exchange", "group", "proxy"}, {}};
inline const metric_spec proxy_requests{metric_kind::counter,
                                        "caf_node_proxy_requests_total",
                                        "Dials, and requests without a login.",
                                        {"exchange", "group", "proxy"},
                                        {}};
inline const metric_spec proxy_failures{
    metric_kind::counter, "caf_node_proxy_failures_total", "Failures of a proxy.", {"exchange", "group", "proxy"}, {}};
inline const metric_spec proxy_checks{metric_kind::counter,
                                      "caf_node_proxy_checks_total",
                                      "Health checks of a proxy.",
                                      {"exchange", "group", "proxy"},
                                      {}};
inline const metric_spec egress_proxies{
    metric_kind::gauge, "caf_node_egress_proxies", "Proxies of a group by state.", {"exchange", "group", "state"}, {}};
inline const metric_spec egress_connections{metric_kind::gauge,
                                            "caf_node_egress_connections",
                                            "Connections by the role of their proxy.",
                                            {"exchange", "group", "role"},
                                            {}};
inline const metric_spec egress_waiting{
    metric_kind::gauge, "caf_node_egress_waiting", "Connections that wait for a proxy.", {"exchange", "group"}, {}};
inline const metric_spec egress_serving{
    metric_kind::gauge, "caf_node_egress_serving", "1 when the group can serve.", {"exchange", "group"}, {}};
inline const metric_spec egress_logins_refused{metric_kind::gauge,
                                               "caf_node_egress_logins_refused",
                                               "Proxies through which a key is refused.",
                                               {"exchange", "group"},
                                               {}};
inline const metric_spec egress_rotations{metric_kind::counter,
                                          "caf_node_egress_rotations_total",
                                          "Changes of proxy by connections.",
                                          {"exchange", "group"},
                                          {}};
inline const metric_spec egress_list_failing{metric_kind::gauge,
                                             "caf_node_egress_list_failing",
                                             "1 when a group's file or command is of no use.",
                                             {"group"},
                                             {}};
inline const metric_spec egress_file_failing{
    metric_kind::gauge, "caf_node_egress_file_failing", "1 when the file of proxies is of no use.", {}, {}};
inline const metric_spec ready{metric_kind::gauge, "caf_node_ready", "1 when /readyz says so.", {}, {}};
inline const metric_spec chaos_allowed{
    metric_kind::gauge, "caf_node_chaos_allowed", "1 when faults may be asked for (--allow-chaos).", {}, {}};
inline const metric_spec chaos_active_faults{
    metric_kind::gauge, "caf_node_chaos_active_faults", "Faults that are under way.", {}, {}};
inline const metric_spec halts{
    metric_kind::gauge, "caf_node_halts", "Halts that are in force, reduce-only ones too.", {}, {}};
inline const metric_spec positions_restricted{metric_kind::gauge,
                                              "caf_node_positions_restricted",
                                              "Uncertain positions with a limit, which are reduce-only until set.",
                                              {},
                                              {}};
inline const metric_spec strategy_leases{metric_kind::gauge,
                                         "caf_node_strategy_leases",
                                         "Sessions of strategies that hold a lease, in the whole cluster.",
                                         {},
                                         {}};
inline const metric_spec process_cpu{
    metric_kind::counter, "process_cpu_seconds_total", "Processor time, user and system.", {}, {}};
inline const metric_spec process_resident{
    metric_kind::gauge, "process_resident_memory_bytes", "Resident memory.", {}, {}};
inline const metric_spec process_threads{metric_kind::gauge, "process_threads", "Threads.", {}, {}};
inline const metric_spec process_files{metric_kind::gauge, "process_open_fds", "Open file descriptors.", {}, {}};
inline const metric_spec process_files_max{
    metric_kind::gauge, "process_max_fds", "File descriptors that the process may have open.", {}, {}};
inline const metric_spec process_start{
    metric_kind::gauge, "process_start_time_seconds", "When the process started, in Unix time.", {}, {}};

/// All of the above, for the checks.
[[nodiscard]] std::vector<const metric_spec*> all();

/// Those about proxies and their groups.
[[nodiscard]] std::vector<const metric_spec*> of_egress();

} // namespace cafnode::observe::metric
