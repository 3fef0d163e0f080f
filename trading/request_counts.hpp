#pragma once

#include "actors/session/board.hpp"
#include "actors/session/order_messages.hpp"
#include "runtime/observe/metrics.hpp"

namespace cafnode::trading {

/// Counts a request by its kind and its outcome, at the end of the thread's cycle. `to` and `kind` outlive that.
void count_request(observe::registry& to, std::string_view kind, const session::connection_record* connection,
                   const session::order_outcome& said);

} // namespace cafnode::trading
