#pragma once

#include "actors/orders/intent.hpp"
#include "control/orders/order_holders.hpp"
#include "control/request_reader.hpp"

#include <string>
#include <vector>

namespace cafnode::control {

/// An order, and who has it.
struct held_order {
  order_holder holder;
  orders::intent order;
};

/// Finds an order by its user's id, by a label, or by an id of the exchange's: among those of one connection, or of all
/// where `connection` is empty. No connection is asked, so that it works while they are down.
[[nodiscard]] reading<held_order> find_order(const node_views& views, const std::string& connection,
                                             const std::string& name);

/// As `find_order`, to show it. An order that a lost home has sent ahead of the log is also found by its user's ID,
/// of which the ledger has only a mark.
[[nodiscard]] reading<held_order> find_order_to_show(const node_views& views, const std::string& connection,
                                                     const std::string& name);

/// Finds a strategy's order by the ID that the strategy gave it. None: no key has such an order.
[[nodiscard]] std::optional<reading<held_order>>
find_order_of_any_key(const node_views& views, const std::string& connection, const std::string& name);

/// The ID in the ledger of the order that a strategy knows by this `order_id`, or of an operator's exit for a key that
/// has this bare ID. Any other name stays as it is.
[[nodiscard]] std::string ledger_name(const node_views& views, const std::string& name);
/// For a name that `ledger_name` has left as it is: an operator has placed it for several keys.
[[nodiscard]] std::optional<api_fault> why_ambiguous(const node_views& views, const std::string& name);

/// As `find_order`, to change it: somebody has to be there who could do that.
[[nodiscard]] reading<held_order> find_order_in_care(const node_views& views, const std::string& connection,
                                                     const std::string& name);

/// Most connections only read market data. Asking each of them would take a trip to the trading thread.
[[nodiscard]] std::vector<const order_holder*> holders_with_orders(const std::vector<order_holder>& holders);

} // namespace cafnode::control
