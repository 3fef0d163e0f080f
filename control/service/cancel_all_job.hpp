#pragma once

#include "control/service/held_orders.hpp"
#include "control/service/order_service.hpp"

namespace cafnode::control {

/// Carries out a cancel of many orders on the thread of `self`. It asks every node to cancel what it holds, which is
/// quick and needs no master; puts one entry into the log, which holds through any takeover; and then watches both
/// until nothing is left. `done` is called once, before `until`, unless `self` ends first. `inputs` outlives `self`.
void run_cancel_all(process::process_base& self, const service_inputs& inputs, cancel_all_request wanted,
                    base::time_point until, completion<cancel_all_report> done);

} // namespace cafnode::control
