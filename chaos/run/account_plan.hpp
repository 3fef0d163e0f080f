#pragma once

#include "chaos/plan/run_plan.hpp"

namespace cafnode::chaos {

/// A pool's run about positions and profit, which begins shortly before midnight.
[[nodiscard]] run_plan draw_account_plan(std::uint64_t seed, conf::venue venue);

/// The same world, for `caf-chaos protection`.
[[nodiscard]] run_plan draw_protection_plan(std::uint64_t seed, conf::venue venue);

/// Three nodes with the default settings and rate limits, for `caf-chaos takeover`.
[[nodiscard]] run_plan draw_takeover_plan(std::uint64_t seed, conf::venue venue);

/// The same nodes with either durability, and further faults in half of the runs, for `caf-chaos succession`.
[[nodiscard]] run_plan draw_succession_plan(std::uint64_t seed, conf::venue venue);

} // namespace cafnode::chaos
