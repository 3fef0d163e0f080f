#pragma once

#include "runtime/store/fault.hpp"

#include <optional>
#include <string>

namespace cafnode::store {

/// Where the node of caf-node.service keeps its state.
inline constexpr const char* service_state_folder = "/var/lib/caf-node";

/// A node's name as that of one file or folder. A host's name may have any character.
[[nodiscard]] std::string file_name_of_node(std::string node);

/// Where this user's node keeps its state if no folder is named: `caf-node/NODE` in $XDG_STATE_HOME, or else in
/// ~/.local/state. Creates nothing. Refused: the user has no home folder.
[[nodiscard]] result<std::string> default_state_folder(const std::string& node);

/// Makes `path` and the folders above it that are missing, with mode 0700, so that they survive a loss of power.
[[nodiscard]] std::optional<fault> make_folders(const std::string& path);

} // namespace cafnode::store
