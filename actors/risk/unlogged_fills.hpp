#pragma once

#include "actors/orders/transfers.hpp"
#include "actors/risk/rule_command.hpp"
#include "actors/venues/order.hpp"

// The orders that close an account's position are in no ledger. Their fills reach the history of every node as a move
// that names no pool, so that the rules only remember it, and take it once. Pure.
namespace cafnode::risk {

[[nodiscard]] command::position_moved move_for_unlogged_fill(const std::string& account,
                                                             const venues::fill_report& fill);

/// None: the move tells of no such fill.
[[nodiscard]] std::optional<orders::transfer> unlogged_fill_in(const command::position_moved& move);

} // namespace cafnode::risk
