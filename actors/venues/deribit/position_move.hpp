#pragma once

#include "actors/venues/order.hpp"

#include <optional>
#include <string_view>

namespace cafnode::deribit {

/// Reads the data of user.liquidation. Deribit closes out a USDC perpetual by moving it to another account, which is
/// no trade. None: this news moves no position.
[[nodiscard]] std::optional<venues::fill_report> position_move_in(std::string_view data);

} // namespace cafnode::deribit
