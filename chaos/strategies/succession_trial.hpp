#pragma once

#include "chaos/strategies/account_driver.hpp"

#include <array>

namespace cafnode::chaos {

inline constexpr auto succession_hazards =
    std::to_array<std::string_view>({"host_lost", "copy_cut_off", "copy_hangs", "copy_killed", "clean_exit",
                                     "holder_outlives_node", "cancel_left_behind"});

/// Two copies of a strategy share an exclusive key. The first never believes that it has lost the key: it goes on
/// placing, editing, cancelling and saving, at whichever node it reaches.
///
/// - `old_holder_acted`: no request of the first copy is carried out after the first request of the second.
///
/// Half of the runs have further faults, of actors too. In the others:
///
/// - `succession_slow`: the second copy's first order is at the exchange within 3 s of the loss of a host or a process;
/// - `handover_gap`: a clean exit cancels no order;
/// - `holder_dropped`: a holder that only loses its node keeps the key.
[[nodiscard]] strategy_findings try_succession(world& where, const run_plan& plan, const account_hooks& hooks);

} // namespace cafnode::chaos
