#pragma once

#include "chaos/plan/world_plan.hpp"
#include "chaos/shim/link_shim.hpp"
#include "conf/node_config.hpp"

#include <filesystem>

// What makes nodes of our own a cluster: certificates, an address of loopback for each, and a shim between them.
namespace cafnode::chaos {

/// `plan` has a cluster. Writes the certificates into `folder`; the fault says what could not be had.
[[nodiscard]] base::result<std::unique_ptr<link_shim>, std::string> open_cluster(const world_plan& plan,
                                                                                 const std::filesystem::path& folder);

/// Tells the node at `place` how to join it.
void put_behind_shim(conf::node_config& node, std::size_t place, const std::filesystem::path& folder);

} // namespace cafnode::chaos
