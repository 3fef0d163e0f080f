#pragma once

#include "apps/ctl/views.hpp"

#include <string>

namespace cafnode::ctl {

/// Pure, like all below.
[[nodiscard]] std::string cluster_status_text(received<api::cluster_config_status> status, const look& how);

/// Whether no rollout is under way, and every node that is there runs the latest version.
[[nodiscard]] bool is_cluster_synced(received<api::cluster_config_status> status);

/// `arguments` is what the command that applies the plan begins with.
[[nodiscard]] std::string cluster_plan_text(received<api::cluster_config_plan> plan, const std::string& arguments,
                                            const look& how);

/// `report` is the answer of an apply or a rollback that has ended well.
[[nodiscard]] std::string cluster_report_text(received<api::cluster_config_result> report);

/// `word` as a shell takes it literally.
[[nodiscard]] std::string shell_word(const std::string& word);

/// The NACKs of a plan; nodes with the same reason are named together. Empty: there is none.
[[nodiscard]] std::string cluster_refusals_text(received<api::cluster_config_plan> plan);

/// A plan for `config set`, in short: each difference once, and what is interrupted.
[[nodiscard]] std::string settings_plan_text(received<api::config_plan> plan, const look& how);
[[nodiscard]] std::string cluster_settings_plan_text(received<api::cluster_config_plan> plan, const look& how);

} // namespace cafnode::ctl
