#pragma once

#include "chaos/driver/hunt.hpp"
#include "chaos/life/verdict.hpp"
#include "chaos/search/mutants.hpp"

#include <cstdint>
#include <functional>

namespace cafnode::chaos {

using driver::hunt_result;
using driver::hunted;

/// Lives a plan.
using living = std::function<verdict(const life_plan&)>;

/// Lives the seeds from `first` on with this mutant until it is caught, `lives_max` of them at most.
[[nodiscard]] hunt_result hunt(const mutant& wanted, std::uint64_t first, std::uint64_t lives_max,
                               const life_size& size, const living& live);

} // namespace cafnode::chaos
