#pragma once

#include "chaos/plan/run_plan.hpp"
#include "chaos/run/world.hpp"
#include "chaos/strategies/strategy_checker.hpp"

namespace cafnode::chaos {

/// In a world with two pools that has come to rest, one key trades in both, through two nodes. Time passes meanwhile.
/// The exchanges' logs are then held to these rules:
///
/// - `id_in_two_pools`: an ID that is sent to both pools reaches one exchange at most;
/// - `limit_passed_in_pool`: in neither pool more rests than the key's position limit allows;
/// - `limit_shared_by_accounts`: that limit refuses no order for which the order's own account has room;
/// - `limit_passed_in_account`: two pools of one account share that limit;
/// - `limit_in_other_unit`: no order passes a limit that is in another unit;
/// - `hedge_outlives_position`: a flatten of the hedged pool unwinds its hedge.
///
/// The plan has hedges.
[[nodiscard]] strategy_findings try_two_pools(world& where, const run_plan& plan);

} // namespace cafnode::chaos
