#pragma once

#include "actors/venues/order.hpp"
#include "actors/venues/wire/json_tree.hpp"

#include <array>

namespace cafnode::venues {

/// Reads the mark price (0), the liquidation price (1), the leverage (2) or the open profit (3). One that is no number
/// is left out: the size of the position counts without it.
inline bool read_position_figure(const json::reader& in, std::size_t which, position_report& to) {
  const std::array figures{&to.mark_price, &to.liquidation_price, &to.leverage};
  if (which < figures.size())
    *figures.at(which) = json::figure_at(in).value_or(numeric{});
  else
    to.open_profit = json::figure_at(in);
  return true;
}

/// Likewise the initial margin (0), the maintenance margin (1), the balance (2), the equity (3) or what is available
/// (4).
inline bool read_balance_figure(const json::reader& in, std::size_t which, balance_report& to) {
  if (which < 2)
    (which == 0 ? to.initial_margin : to.maintenance_margin) = json::figure_at(in);
  else
    *std::array{&to.balance, &to.equity, &to.available}.at(which - 2) = json::figure_at(in).value_or(numeric{});
  return true;
}

} // namespace cafnode::venues
