#pragma once

#include "chaos/strategies/strategy_history.hpp"
#include "clients/cpp/order_table.hpp"

#include <boost/json/object.hpp>

/// Turns what a gateway has sent into the events that the checker compares.
namespace cafnode::chaos {

/// From the parameters of an `order` or a `fill`. It lacks what the API does not carry, such as `number_of_all`.
[[nodiscard]] orders::shared_event event_in(const boost::json::object& params);

/// From the parameters of any notification of an order or a fill, or from a result that has an order.
[[nodiscard]] told_order order_in(const boost::json::object& params);

/// Merges `told`, which was read from `params`, as the C++ client does. Gives its status, terms and fills as a strategy
/// is shown them; none: it is shown nothing new.
[[nodiscard]] std::optional<told_order>
show_to_strategy(strategy::order_table& table, const boost::json::object& params, told_order told, bool is_early);

/// Gives each event that a client has read the fields that the API does not carry, from the event of the same key and
/// number in the nodes' own streams. One that no node has stays as it is, and the checker finds it.
void complete_client_events(strategy_history& history);

} // namespace cafnode::chaos
