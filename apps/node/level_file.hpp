#pragma once

#include "runtime/store/fault.hpp"

#include <optional>
#include <string>

namespace cafnode::node {

/// Refuses a state folder whose file `level` names a later level, or else writes this build's level there. The order
/// journal has its level too, but the configuration's store is changed before that journal is read.
[[nodiscard]] std::optional<store::fault> claim_for_level(const std::string& state_folder);

} // namespace cafnode::node
