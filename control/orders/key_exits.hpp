#pragma once

#include "actors/session/order_messages.hpp"
#include "control/api_fault.hpp"
#include "control/node_views.hpp"

// An operator's reduce-only orders where strategy keys hold positions. `target` is a pool or a connection.
namespace cafnode::control {

/// Gives the order the IDs of the key in its origin. A fault: that key does not hold as much as it would close.
[[nodiscard]] std::optional<api_fault> assign_to_key(const node_views& views, const std::string& target,
                                                     session::place_order& order);

/// A fault: this new amount would raise a key's reduce-only stop beyond its position. `target` may be empty.
[[nodiscard]] std::optional<api_fault> why_not_raised(const node_views& views, const std::string& target,
                                                      const std::string& name, base::numeric amount);

/// Gives an exit without a key to the only holder of what it closes. A fault: there are several.
[[nodiscard]] std::optional<api_fault> assign_to_holder(const node_views& views, const std::string& target,
                                                        session::place_order& order);

} // namespace cafnode::control
