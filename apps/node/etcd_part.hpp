#pragma once

#include "conf/node_config.hpp"
#include "runtime/cluster/master/log_host.hpp"

#include <optional>

namespace cafnode::node {

/// The node's log on etcd. A backup that was restored into `state_folder` is written into etcd, and then removed from
/// the folder. The fault says what to correct.
[[nodiscard]] base::result<std::unique_ptr<cluster::cluster_log>, std::string>
open_etcd_log(cluster::log_inputs inputs, const conf::cluster_config& config, const std::string& state_folder);

/// None: this folder was not used with etcd. Else an embedded log would begin empty in it, beside the real one.
[[nodiscard]] std::optional<std::string> why_not_embedded(const std::string& state_folder);

} // namespace cafnode::node
