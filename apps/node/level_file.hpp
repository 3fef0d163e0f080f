#pragma once

#include "runtime/store/fault.hpp"

#include <optional>
#include <string>

namespace cafnode::node {

/// Refuses a state folder whose file `level` names a later level. The order journal has its level too, but the
/// configuration's store is changed before that journal is read.
[[nodiscard]] std::optional<store::fault> check_level(const std::string& state_folder);

/// Writes this build's level there. Only a node that has opened its journal may, since that converts it.
void store_level(const std::string& state_folder);

} // namespace cafnode::node
