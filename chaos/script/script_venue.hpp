#pragma once

#include "chaos/script/script.hpp"

#include <optional>
#include <string>

namespace cafnode::chaos {

/// The exchange entry of a stage has the name of its venue. For a script that was written for another, this changes
/// the paths of actors and of keys that name it.
void rename_exchange(script& made, conf::venue written_for);

/// Why the simulator cannot do this to that venue; none: it can, or the fault is not the exchange's.
[[nodiscard]] std::optional<std::string> why_not_on(conf::venue venue, const fault_order& order);

} // namespace cafnode::chaos
