#pragma once

#include "apps/ctl/setup/cluster_layout.hpp"

#include <span>

// A Prometheus configuration for the folders that cafctl writes. It names the tokens beside it, so it runs as it is.
namespace cafnode::setup {

inline constexpr const char* prometheus_file = "prometheus.yml";
/// A cluster's hosts have a file of their own, which Prometheus reads again when a host is added.
inline constexpr const char* targets_file = "targets.yml";

[[nodiscard]] std::string single_node_prometheus_text();
[[nodiscard]] std::string cluster_prometheus_text(const std::string& cluster_name);

/// One line for each host. The lines of further hosts can be appended.
[[nodiscard]] std::string targets_text(std::span<const host_layout> hosts);

} // namespace cafnode::setup
