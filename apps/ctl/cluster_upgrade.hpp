#pragma once

#include "apps/ctl/restart_steps.hpp"

namespace cafnode::ctl {

/// Restarts all nodes of an earlier level together, since levels do not link, and waits until the pools are live.
/// `log` and `nodes` are the answers of the asked node, which an interrupted upgrade may have restarted already.
[[nodiscard]] exit_code upgrade_cluster(const options& chosen, const roll_request& request,
                                        received<api::master_status> log, received<api::node_list> nodes);

} // namespace cafnode::ctl
