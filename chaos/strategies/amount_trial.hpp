#pragma once

#include "chaos/strategies/account_driver.hpp"

#include <array>

namespace cafnode::chaos {

inline constexpr auto amount_hazards =
    std::to_array<std::string_view>({"stop_for_part_failed", "exits_beyond_key", "account_flattened", "node_left_alone",
                                     "node_cut_off", "exit_checked", "stop_rest_checked"});

/// A key holds 3 lots, and something is to close a part of them or all. Beside the rules of `check_amounts`:
///
/// - `closed_other_amount`: in the end the account holds just what nobody has asked to close;
/// - `closed_late`: a node that is left alone closes a position beyond its loss limit;
/// - `closing_uncounted`: once the others are back, the log counts that key as flat;
/// - `opened_beside_pools`: a node's own connection opens no position in a cluster;
/// - `tries_unpaced`: a flatten that cannot trade sends one order in two seconds.
[[nodiscard]] strategy_findings try_amounts(world& where, const run_plan& plan, const account_hooks& hooks);

} // namespace cafnode::chaos
