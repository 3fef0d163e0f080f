#pragma once

#include "actors/orders/kept_ledger.hpp"
#include "control/node_views.hpp"

#include <memory>
#include <string>
#include <vector>

namespace cafnode::control {

/// Who has orders: a connection, or one that was taken out of the configuration, whose orders nobody looks after.
struct order_holder {
  std::string place;                                        // its own in the order of all
  std::string connection;                                   // its name
  std::shared_ptr<const orders::kept_ledger> orders;        // null: none yet
  std::shared_ptr<const session::connection_record> record; // null: it is not configured any more
  std::string pool{};                                       // empty: it is this node's own
  bool may_be_old = false;                                  // this node is cut off from the log that has its orders

  [[nodiscard]] bool is_called(std::string_view name) const noexcept { return name == connection || name == pool; }

  [[nodiscard]] bool is_gone() const noexcept { return record == nullptr; }
};

/// All of them, by their places.
[[nodiscard]] std::vector<order_holder> order_holders(const node_views& views);

/// Whether the holder is gone, and another connection of its account can cancel its orders.
[[nodiscard]] bool has_stand_in(const node_views& views, const order_holder& holder);

/// How many orders that may live nobody looks after.
[[nodiscard]] std::size_t deserted_orders(const node_views& views);

} // namespace cafnode::control
