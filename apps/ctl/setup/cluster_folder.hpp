#pragma once

#include "apps/ctl/setup/host_archive.hpp"
#include "runtime/base/time.hpp"
#include "runtime/identity/fault.hpp"

#include <chrono>
#include <string>

namespace cafnode::setup {

/// From the root, and without a slash at its end.
[[nodiscard]] std::string absolute_folder(const std::string& folder);

/// Makes `folder` with these files. All of it appears or nothing does, and nothing is overwritten. Only the user can
/// read it.
[[nodiscard]] identity::result<bool> create_private_folder(const std::string& folder, const file_set& files);

/// Makes such a folder with a new authority, tokens, the exchanges' key, cluster.yaml, and each host's files and
/// archive.
[[nodiscard]] identity::result<bool> create_cluster_folder(const std::string& folder, const cluster_layout& cluster,
                                                           const archive_extras& extras, base::wall_time now,
                                                           std::chrono::days life);

/// The cluster that such a folder describes.
[[nodiscard]] identity::result<cluster_layout> read_cluster_folder(const std::string& folder);

/// Adds the files and archives of the hosts from `first_new` on, with the folder's authority, tokens and exchanges'
/// key; all or none. `package` is as in archive_extras.
[[nodiscard]] identity::result<bool> extend_cluster_folder(const std::string& folder, const cluster_layout& cluster,
                                                           std::size_t first_new, std::string package,
                                                           base::wall_time now, std::chrono::days life);

/// Adds the cluster's hosts to the addresses in `operator/env`, at one moment. Gives why it could not; empty: it has.
[[nodiscard]] std::string add_operator_addresses(const std::string& folder, const cluster_layout& cluster);

/// Adds the new hosts to the operator's Prometheus, or writes its files if there are none. False: that has failed.
[[nodiscard]] bool add_scraped_hosts(const std::string& folder, const cluster_layout& cluster, std::size_t first_new);

} // namespace cafnode::setup
