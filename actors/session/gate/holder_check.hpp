#pragma once

#include "actors/orders/exit_room.hpp"
#include "actors/risk/order_check.hpp"
#include "actors/session/gate/gate_core.hpp"

/// Holds a gate's requests to the positions of their holders.
namespace cafnode::session::gate {

/// None: no other holder's position is at stake. See risk::room_for.
[[nodiscard]] std::optional<orders::exit_room> room_for(const gate_core& core, const risk::rule_book& rules,
                                                        const risk::checked_request& request);

/// Whether this is a cluster node's own connection. The log knows nothing of it, so no loss limit and no flatten does.
[[nodiscard]] bool is_beside_pools(const session_context& context);

/// Such a connection may only close what its own fills have opened.
[[nodiscard]] risk::verdict check_beside_pools(const gate_core& core, const risk::checked_request& request);

} // namespace cafnode::session::gate
