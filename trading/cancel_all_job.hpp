#pragma once

#include "trading/held_orders.hpp"
#include "trading/order_service.hpp"

namespace cafnode::trading {

/// Carries out a cancel of many orders on the thread of `self`. It asks every node to cancel what it holds, which is
/// quick and needs no master; puts one entry into the log, which holds through any takeover; and then watches both
/// until nothing is left. `done` is called once, before `until`, unless `self` ends first. `inputs` outlives `self`.
void run_cancel_all(process::process_base& self, const service_inputs& inputs, cancel_all_request wanted,
                    base::time_point until, on_cancelled done);

} // namespace cafnode::trading
