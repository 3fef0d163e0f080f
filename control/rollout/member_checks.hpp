#pragma once

#include "conf/cluster_document.hpp"
#include "control/rollout/rules.hpp"

namespace cafnode::control::rollout {

/// What a valid document means for the nodes that the cluster has now.
struct member_findings {
  std::vector<conf::fault> warnings; // names that match no node
  std::string obstacle;              // a pool that the nodes could not carry; empty: none
};

/// `file` names the document in warnings. Pure.
[[nodiscard]] member_findings check_members(const conf::cluster_document& document, std::span<const member> members,
                                            const std::string& file);

/// Whether a program of this version may not know the section `supervisors`. Builds with and without it report 0.3.0.
[[nodiscard]] bool may_lack_supervisors(std::string_view program) noexcept;

/// Where such a node writes its life's ID into the log if it knows the section. A downgrade is a new life.
[[nodiscard]] std::string supervisors_support_key(std::string_view node);

} // namespace cafnode::control::rollout
