#pragma once

#include "control/node_views.hpp"
#include "runtime/observe/metrics.hpp"

namespace cafnode::control {

/// Refusals, exposure, profit, margin and the use of limits. The dashboard gets its count of refusals from here.
/// `views` is complete, and its `metrics_text` renews them from now on. `to` outlives it.
void add_trading_metrics(observe::registry& to, node_views& views);

/// Adds a point to the dashboard's curve if one is due. Only while somebody looks: the node then reads prices and
/// margin from the exchanges. On the control thread.
void sample_day_profit(const node_views& views);

} // namespace cafnode::control
