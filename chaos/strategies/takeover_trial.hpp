#pragma once

#include "chaos/strategies/account_driver.hpp"

#include <array>

namespace cafnode::chaos {

inline constexpr auto takeover_hazards = std::to_array<std::string_view>(
    {"home_killed", "home_frozen", "home_silent", "unlogged_order_cancelled", "strategy_moved", "exit_held_in_engine",
     "flatten_beside_other_key", "exit_beside_entry"});

/// A strategy with a position and two orders loses the home of its direct pool. Times count from the loss:
///
/// - `cancel_slow`: an order that it cancels is gone within 1 s, or within 2.5 s if the log lacks it;
/// - `exit_slow`: its exit has closed the position within 2 s. A flatten beside another key has 5 s;
/// - `exit_twice`: an exit trades once, also when its first copy comes late or an entry fills between the copies;
/// - `moved_orders_cancelled`: its orders stay if it has moved away from a home that is cut off.
[[nodiscard]] strategy_findings try_takeover(world& where, const run_plan& plan, const account_hooks& hooks);

} // namespace cafnode::chaos
