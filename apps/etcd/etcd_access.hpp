#pragma once

#include "conf/node_config.hpp"
#include "runtime/cluster/etcd/gateway_client.hpp"

#include <filesystem>

namespace cafnode::node {

/// How a node, or the doctor in its place, reaches its log on etcd.
struct etcd_access {
  cluster::etcd_gateway::client_options client;
  std::string prefix; // ends with a slash
};

/// Reads the password and the certificates. `cluster_name` is empty without certificates. The fault names the key to
/// correct.
[[nodiscard]] base::result<etcd_access, std::string> etcd_access_of(const conf::etcd_config& config,
                                                                    const std::string& cluster_name);

/// The file in a state folder that says that the node's log is on etcd, and below which prefix.
[[nodiscard]] std::filesystem::path etcd_marker_in(const std::string& state_folder);

/// Why a node with this state folder cannot use the embedded log; none: it can.
[[nodiscard]] std::optional<std::string> why_bound_to_etcd(const std::string& state_folder);

/// Why a node with this state folder cannot use this prefix; none: it can.
[[nodiscard]] std::optional<std::string> why_bound_to_prefix(const std::string& state_folder,
                                                             const std::string& prefix);

inline constexpr std::string_view backend_change_advice =
    "A cluster changes its backend by `cafctl backup save` and `cafctl backup restore`, and its other nodes begin with "
    "empty state folders";

} // namespace cafnode::node
