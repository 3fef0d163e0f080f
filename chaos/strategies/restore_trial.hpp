#pragma once

#include "chaos/strategies/account_driver.hpp"

#include <array>

namespace cafnode::chaos {

inline constexpr auto restore_hazards = std::to_array<std::string_view>({"backup_restored", "all_disks_put_back"});

/// The cluster's state is saved while a flatten waits. The flatten ends, the key buys again, and the cluster then goes
/// on from the saved state: a restored backup, or copies of all disks.
///
/// - `past_traded`: no order passes before the resume, and the old flatten sells nothing, before it or after it;
/// - `closed_late`: a person's new flatten closes the position.
[[nodiscard]] strategy_findings try_restore(world& where, const run_plan& plan, const account_hooks& hooks);

} // namespace cafnode::chaos
