#pragma once

#include "trading/held_orders.hpp"
#include "trading/order_service.hpp"

namespace cafnode::trading {

struct cancel_all_call;

/// Carries out a cancel of many orders on the thread of `self`. It asks every node to cancel what it holds, which is
/// quick and needs no master; puts one entry into the log, which holds through any takeover; and then watches both
/// until nothing is left. `done` is called once, in time, unless `self` ends first. `inputs` outlives `self`.
/// A `call` that has begun goes on where it was, so it spares the orders that were placed since.
void run_cancel_all(process::process_base& self, const service_inputs& inputs, cancel_all_call& call,
                    on_cancelled done);

} // namespace cafnode::trading
