#pragma once

#include "conf/node_config.hpp"
#include "runtime/cluster/members/member.hpp"
#include "runtime/identity/link_tls.hpp"

#include <optional>

// What a configuration says of the node's place in a cluster.
namespace cafnode::node {

/// What is wrong with its addresses and names, on whichever machine; none: nothing.
[[nodiscard]] std::optional<std::string> why_not_reached(const conf::node_config& config);

/// The same, and with its certificate: what keeps a node from starting. `is_insecure`: it is to have none.
[[nodiscard]] std::optional<std::string> why_no_cluster(const conf::node_config& config, bool is_insecure);

[[nodiscard]] identity::identity_files identity_of(const conf::cluster_config& config);

/// As its certificate has it.
[[nodiscard]] std::string cluster_name_of(const conf::cluster_config& config);

[[nodiscard]] std::vector<std::string> seeds_of(const conf::cluster_config& config);

/// This run of the node, as the others are told of it.
[[nodiscard]] cluster::member describe(const conf::node_config& config, base::wall_time now, std::uint64_t life_id);

} // namespace cafnode::node
