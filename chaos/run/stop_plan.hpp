#pragma once

#include "chaos/plan/run_plan.hpp"

namespace cafnode::chaos {

/// The cluster and the faults of a run of pools, with a strategy that guards a position by stops.
[[nodiscard]] run_plan draw_stop_plan(std::uint64_t seed, conf::venue venue);

} // namespace cafnode::chaos
