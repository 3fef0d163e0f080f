#pragma once

#include "chaos/plan/run_plan.hpp"

namespace cafnode::chaos {

/// Targets of faults: the node that has held the pool's home longest and still thinks so, and the one that got it last.
inline constexpr std::string_view old_home_target = "home";
inline constexpr std::string_view new_home_target = "new_home";

/// The rate limits of a new account.
void use_default_rate(world_plan& world);

/// Has most strategies of the plan take early events, and mark their new IDs.
void draw_early_clients(run_plan& plan);

/// Makes the pool of a plan with strategies direct.
void make_direct(run_plan& plan);

/// Puts the nodes on continents and the exchange beside them. Takes away rare branches, the exchange's own delays,
/// hedge orders, and what strategies, users and operators do.
void make_quiet(run_plan& plan);

/// Makes the pool direct, and replaces the plan's faults. In most runs the home is lost while strategies are busy
/// there. Some are aimed runs, and in some each answer is timed.
void make_direct_run(run_plan& plan);

} // namespace cafnode::chaos
