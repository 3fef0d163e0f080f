#pragma once

#include "actors/orders/ledger.hpp"

/// An exchange executes a combination as an order and a trade in each leg. They carry the combination order's label
/// and ids of their own, so the ledger would take them for its fills, or for a second order under one label.
namespace cafnode::orders {

/// Whether the exchange marks it as a leg, or it has the label of an order of another instrument.
[[nodiscard]] bool is_leg(const ledger& book, const venues::fill_report& trade);
[[nodiscard]] bool is_leg(const ledger& book, const venues::order_report& order);

} // namespace cafnode::orders
