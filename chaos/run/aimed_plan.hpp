#pragma once

#include "chaos/plan/run_plan.hpp"

namespace cafnode::chaos {

/// Replaces the plan's requests, rules and faults by one hard interleaving around a direct pool's home.
/// Random plans meet these too rarely. `which` counts through them; the seed varies times, nodes and clocks.
void make_aimed_run(run_plan& plan, std::uint64_t which);

} // namespace cafnode::chaos
