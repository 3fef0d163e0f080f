#pragma once

#include "runtime/base/time.hpp"
#include "runtime/identity/node_name.hpp"

#include <vector>

namespace cafnode::identity {

/// Writes `ca.crt`, and `NODE.pem` for each of `nodes`, into `folder`: all that a cluster needs which is thrown away
/// after a trial. The key of its authority is kept nowhere. `nodes` are one or more, and of one cluster.
[[nodiscard]] result<bool> write_trial_cluster(const std::string& folder, const std::vector<node_name>& nodes,
                                               base::wall_time now);

} // namespace cafnode::identity
