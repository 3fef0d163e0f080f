#pragma once

#include "chaos/strategies/account_driver.hpp"

#include <array>

namespace cafnode::chaos {

inline constexpr auto protection_hazards = std::to_array<std::string_view>(
    {"stop_beside_other_key", "stop_against_other_key", "stop_in_outage", "flatten_in_outage", "all_nodes_down",
     "stop_in_gap", "stop_refused", "stop_among_own_orders", "no_free_margin", "guard_frozen", "service_frozen"});

/// One of two keys has a protective stop or a loss limit, and the market falls on a bad day, with a node lost:
///
/// - `closed_late`: the key is flat within 3 s from when the nodes are back and the exchange takes orders;
/// - `closed_others`: the key is never short, and the account holds just what the other key has traded.
///
/// In some runs a service is frozen on all nodes instead:
///
/// - `stall_outlived`: each node replaces it within its bound;
/// - `risk_unguarded`: a key with a loss limit adds no risk once the guard's word has expired;
/// - `flatten_halt_late`: a flatten halts on all nodes meanwhile.
[[nodiscard]] strategy_findings try_protection(world& where, const run_plan& plan, const account_hooks& hooks);

} // namespace cafnode::chaos
