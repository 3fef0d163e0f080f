#pragma once

#include "runtime/base/numeric.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace cafnode::chaos {

enum class user_act : std::uint8_t { place, edit, cancel };

/// What a user asks for.
struct user_operation {
  std::chrono::microseconds at{};
  user_act act = user_act::place;
  std::size_t connection = 0;
  std::size_t aims_at = 0; // edit, cancel: counts back over the orders that this connection has placed by then
  bool buys = true;
  std::int64_t ticks_away = 0; // from the market, on the passive side; negative: it takes
  base::numeric amount;
  bool post_only = false;
  bool reduce_only = false;
  bool immediate = false;         // or cancel
  bool at_market = false;         // place: at any price
  bool keeps_price = false;       // edit: only the amount changes
  bool keeps_amount = false;      // edit: only the price changes
  bool ends_with_session = false; // place, in a pool: with `after_loss: cancel`
};

} // namespace cafnode::chaos
