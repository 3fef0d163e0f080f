#pragma once

#include "chaos/script/layout.hpp"
#include "chaos/script/script.hpp"
#include "conf/document.hpp"

#include <string_view>

namespace cafnode::chaos {

/// Notes what of a script could not be, or not be seen, on a stage with these things in it: targets that mean nothing,
/// and faults that this world does not have. `world` is "simulation" or "processes"; empty: one of the two will do.
void check_script(const script& made, const layout& there, std::string_view world, conf::fault_sink& sink);

/// Whether all that a script has can be done in this world.
[[nodiscard]] bool runs_in(const script& made, std::string_view world);

/// Those of the steps, and those that random steps draw from.
[[nodiscard]] std::vector<script_fault> faults_of(const script& made);

/// Whether a step, or the random steps, may strike with a fault of this type.
[[nodiscard]] bool has_fault(const script& made, std::string_view type);

} // namespace cafnode::chaos
