#pragma once

#include "apps/ctl/setup/cluster_layout.hpp"
#include "runtime/base/time.hpp"
#include "runtime/base/wiped_text.hpp"
#include "runtime/identity/fault.hpp"

#include <chrono>
#include <map>
#include <string>

namespace cafnode::setup {

/// Contents by relative path.
using file_set = std::map<std::string, base::wiped_text>;

/// From the root, and without a slash at its end.
[[nodiscard]] std::string absolute_folder(const std::string& folder);

/// Makes `folder` with these files. All of it appears or nothing does, and nothing is overwritten. Only the user can
/// read it.
[[nodiscard]] identity::result<bool> create_private_folder(const std::string& folder, const file_set& files);

/// Makes such a folder with a new authority, tokens, a starting cluster.yaml and the files of every host.
[[nodiscard]] identity::result<bool> create_cluster_folder(const std::string& folder, const cluster_layout& cluster,
                                                           base::wall_time now, std::chrono::days life);

/// The cluster that such a folder describes.
[[nodiscard]] identity::result<cluster_layout> read_cluster_folder(const std::string& folder);

/// Adds the files of the hosts from `first_new` on, with the folder's authority and tokens; all or none.
[[nodiscard]] identity::result<bool> extend_cluster_folder(const std::string& folder, const cluster_layout& cluster,
                                                           std::size_t first_new, base::wall_time now,
                                                           std::chrono::days life);

/// Adds the cluster's hosts to the addresses in `operator/env`, at one moment. Gives why it could not; empty: it has.
[[nodiscard]] std::string add_operator_addresses(const std::string& folder, const cluster_layout& cluster);

/// Adds the new hosts to the operator's Prometheus, or writes its files if there are none. False: that has failed.
[[nodiscard]] bool add_scraped_hosts(const std::string& folder, const cluster_layout& cluster, std::size_t first_new);

} // namespace cafnode::setup
