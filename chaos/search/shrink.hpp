#pragma once

#include "chaos/driver/shrinker.hpp"
#include "chaos/plan/life_plan.hpp"

#include <cstddef>
#include <functional>

namespace cafnode::chaos {

/// What a plan can still do without, for the driver's shrinker.
[[nodiscard]] driver::step_lists removable_steps(const life_plan& whole, const driver::omissions& omitted);

/// The plan without these steps.
[[nodiscard]] life_plan reduced(life_plan whole, const driver::omissions& omitted);

/// Whether a plan still fails in the way that is looked into: the same rule, the same kind of story.
using still_fails = std::function<bool(const life_plan&)>;

struct shrunk {
  life_plan plan;
  std::size_t tries = 0;
};

/// Makes a failing plan as small as it can be made within `tries_max` tries: whole kinds of faults out, then faults,
/// then what others and users ask for, then what is left simpler, shorter and rounder. Each thing of a plan has a
/// stream of chance of its own, so what stays is as it was. Pure, but for what `fails` does.
[[nodiscard]] struct shrunk shrink(life_plan plan, const still_fails& fails, std::size_t tries_max = 500);

} // namespace cafnode::chaos
