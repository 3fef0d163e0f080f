#pragma once

#include "apps/ctl/views.hpp"

#include <string>
#include <vector>

/// The configuration of a node as text for a person. Pure, like views.hpp.
namespace cafnode::ctl {

[[nodiscard]] std::string config_status_text(received<api::config_status> status, const look& how);

/// `file` is what was planned: the last line is the command that does it.
[[nodiscard]] std::string config_plan_text(received<api::config_plan> plan, const std::string& file, const look& how);

[[nodiscard]] std::string config_report_text(received<api::config_result> report);
/// What of the version that runs is not in force yet; empty: all is.
[[nodiscard]] std::string config_waiting_text(received<api::config_status> status, const look& how);

[[nodiscard]] std::string config_history_text(received<api::config_history> history, const look& how);

[[nodiscard]] std::string config_diff_text(received<api::config_diff> changes, const look& how);

/// Why the plan changes its connections and pools, each as "PATH: BEFORE -> AFTER".
[[nodiscard]] std::vector<std::string> plan_reasons(received<api::config_plan> plan);

/// What a change of proxies does to connections; empty if there is no such change.
[[nodiscard]] std::string egress_change_text(received<api::config_diff> changes);
[[nodiscard]] std::string cluster_egress_change_text(received<api::cluster_config_plan> plan);

} // namespace cafnode::ctl
