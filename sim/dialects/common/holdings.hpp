#pragma once

#include "sim/engine/instrument.hpp"
#include "sim/engine/market_control.hpp"

#include <string>
#include <vector>

namespace cafnode::sim {

class engine;

struct coin_row {
  std::string coin{};
  numeric balance{};
  numeric unrealized{};
  numeric order_margin{};
  numeric position_margin{};
  numeric usd_price{};
  numeric maintenance_margin{};
};

/// An account's money, by coin.
[[nodiscard]] std::vector<coin_row> balances_of(engine& core, const std::string& account);

/// The margin of a position as a dialect keeps it.
[[nodiscard]] margin_figures margin_of(engine& core, const std::string& account, std::size_t on, numeric size,
                                       numeric entry);

/// False: the account lacks the margin for it.
[[nodiscard]] bool change_leverage(engine& core, const std::string& account, std::size_t on, numeric leverage);

/// Applies a fill of `change` (below zero: sold) to a position's signed size and entry price. Gives how much it closed.
numeric apply_fill(numeric& size, numeric& entry, numeric change, numeric price, const instrument& on);

} // namespace cafnode::sim
