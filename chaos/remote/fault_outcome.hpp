#pragma once

#include "chaos/stage/stage.hpp"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// A fault that was injected into one or more targets.
struct injected_fault {
  std::vector<std::string> hits;
  std::optional<std::int64_t> at_us;              // when the last target was hit, by its own word
  std::vector<std::function<std::string()>> undo; // each gives why it failed, or nothing; none: the fault is over
  bool runner_ends_it = false;                    // its target does not, when its time is over
  std::string refusal;                            // of a target that was not hit
};

} // namespace cafnode::chaos
