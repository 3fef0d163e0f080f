#pragma once

#include "apps/ctl/views.hpp"

#include <string>

namespace cafnode::ctl {

/// `status` is the body of /api/v1/cluster/config. Pure, like all below.
[[nodiscard]] std::string cluster_status_text(const value& status, const look& how);

/// Whether no rollout is under way, and every node that is there runs the latest version.
[[nodiscard]] bool is_cluster_synced(const value& status);

/// `plan` is the answer of /api/v1/cluster/config/plan, `arguments` what the command that applies it begins with.
[[nodiscard]] std::string cluster_plan_text(const value& plan, const std::string& arguments, const look& how);

/// `report` is the answer of an apply or a rollback that has ended well.
[[nodiscard]] std::string cluster_report_text(const value& report);

/// `word` as a shell takes it literally.
[[nodiscard]] std::string shell_word(const std::string& word);

/// The NACKs of a plan; nodes with the same reason are named together. Empty: there is none.
[[nodiscard]] std::string cluster_refusals_text(const value& plan);

/// A node's or a cluster's plan for `config set`, in short: each difference once, and what is interrupted.
[[nodiscard]] std::string settings_plan_text(const value& plan, const look& how);

} // namespace cafnode::ctl
