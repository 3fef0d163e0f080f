#pragma once

#include "chaos/strategies/account_driver.hpp"

#include <array>

namespace cafnode::chaos {

inline constexpr auto account_hazards = std::to_array<std::string_view>(
    {"earlier_holding", "traded_by_hand", "account_liquidated", "midnight_crossed", "profit_compared",
     "loss_with_prices", "loss_without_prices", "all_nodes_down", "clock_days_ahead", "clock_days_behind",
     "all_clocks_wrong", "unknown_word_booked"});

/// Before the nodes have read the account: it may hold something already.
void open_account(world& where, const run_plan& plan, const account_hooks& hooks);

/// Two keys trade through a day's events, and a node is lost at each. Time passes meanwhile. After each event the nodes
/// are held to the simulator's own books:
///
/// - `rows_wrong`: the pool and `outside` add up to the account's position;
/// - `profit_wrong`: the pool's net profit is the account's, where nobody else has traded, and its keys add up to it;
/// - `day_wrong`: so is the profit since midnight;
/// - `day_by_wrong_clock`: a host's clock that is days off turns no node's day;
/// - `wrong_clock_untold`: just the nodes with such a clock raise an alert;
/// - `booking_unmarked`: after a booking of an unknown kind, no node states a profit;
/// - `risk_beyond_loss`: a key beyond its loss limit sends no order that adds risk, also while prices are missing.
[[nodiscard]] strategy_findings try_account(world& where, const run_plan& plan, const account_hooks& hooks);

} // namespace cafnode::chaos
