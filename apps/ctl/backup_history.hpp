#pragma once

#include "apps/ctl/backup_state.hpp"

// The history in a backup.
namespace cafnode::ctl {

[[nodiscard]] std::string history_folder(const std::string& state_folder);

/// False: the item cannot be read.
[[nodiscard]] bool count_history(std::string_view item, history_counts& counts);

/// Makes the folder. The rows of a node's own connections are only for that node.
[[nodiscard]] std::optional<store::fault> restore_history(const backup_state& saved, const std::string& folder,
                                                          bool with_own_rows);

} // namespace cafnode::ctl
