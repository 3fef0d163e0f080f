#pragma once

#include "apps/ctl/backup_state.hpp"

namespace cafnode::ctl {

struct restored_config {
  std::vector<std::string> files; // that were made, also after a fault
  std::optional<store::fault> fault;
};

/// Writes the configuration that ran at the backup into the target's folder, so that the node starts with all of it:
/// the cluster's document, and what was pushed to the node itself. Takes the latter out of the backup's journal.
[[nodiscard]] restored_config restore_config(backup_state& saved, const restore_target& target, std::int64_t now_ms);

} // namespace cafnode::ctl
