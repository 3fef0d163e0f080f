#pragma once

#include "control/rollout/status_table.hpp"

#include <string>

namespace cafnode::control::rollout {

/// The cluster's document that the node ran last, from `STATE/cluster-config`; empty where there is none. A file that
/// cannot be read is left alone, and `note` says so: the node then takes the document from the log.
[[nodiscard]] applied_document load_document(const std::string& state_folder, std::string& note);

/// Replaces that file whole, and waits for the disk. Gives why it could not; empty: done.
[[nodiscard]] std::string save_document(const std::string& state_folder, const applied_document& document);

} // namespace cafnode::control::rollout
