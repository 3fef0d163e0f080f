#pragma once

#include "apps/ctl/setup/cluster_layout.hpp"
#include "runtime/base/time.hpp"
#include "runtime/identity/fault.hpp"

#include <chrono>
#include <string>

namespace cafnode::setup {

/// Makes `folder` with a new authority, tokens, a starting cluster.yaml and the files of every host. All of it appears
/// or nothing does, and nothing is overwritten. Only the user can read it.
[[nodiscard]] identity::result<bool> create_cluster_folder(const std::string& folder, const cluster_layout& cluster,
                                                           base::wall_time now, std::chrono::days life);

/// The cluster that such a folder describes.
[[nodiscard]] identity::result<cluster_layout> read_cluster_folder(const std::string& folder);

/// Adds the files of the hosts from `first_new` on, with the folder's authority and tokens; all or none.
[[nodiscard]] identity::result<bool> extend_cluster_folder(const std::string& folder, const cluster_layout& cluster,
                                                           std::size_t first_new, base::wall_time now,
                                                           std::chrono::days life);

} // namespace cafnode::setup
