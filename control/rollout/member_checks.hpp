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

} // namespace cafnode::control::rollout
