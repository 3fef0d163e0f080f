#pragma once

#include "gateway/shadow/shadow_call.hpp"

namespace cafnode::gateway::deribit_orders {

/// `private/buy` and `private/sell`.
void place_order(shadow_call& call);

/// Closes the key's own position: the rest of the account's is that of other strategies.
void close_position(shadow_call& call);

} // namespace cafnode::gateway::deribit_orders
