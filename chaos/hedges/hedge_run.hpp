#pragma once

#include "chaos/driver/simulation.hpp"
#include "chaos/hedges/hedge_scenario.hpp"

#include <array>

namespace cafnode::chaos {

/// What runs have to go through to prove anything: over a few hundred each is above zero.
inline constexpr std::array<std::string_view, 7> hedge_hazards{
    "fills", "hedge_orders", "remainders", "owed_again", "taken_over", "proven_absent", "alarms"};

/// Real nodes against two simulated exchanges, in virtual time; the same scenario gives the same.
[[nodiscard]] driver::run_result run_hedges(const hedge_scenario& plan, bool tells);

} // namespace cafnode::chaos
