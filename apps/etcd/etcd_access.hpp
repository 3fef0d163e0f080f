#pragma once

#include "conf/node_config.hpp"
#include "runtime/cluster/etcd/gateway_client.hpp"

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

} // namespace cafnode::node
