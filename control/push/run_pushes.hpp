#pragma once

#include "control/config/config_store.hpp"

// What chaos runs have pushed to a node. Its history is the account, so a restart loses nothing of it.
namespace cafnode::control {

/// `text` without what the run has pushed.
[[nodiscard]] std::string without_run(const config_store& store, std::string text, std::string_view run_id);

/// The ID of a run that has pushed a version up to `last_version`, of which something is left in `text`. Empty: none
/// has.
[[nodiscard]] std::string run_left_in(const config_store& store, const std::string& text, std::uint64_t last_version);

/// The reason of the version that takes a run's pushes back.
[[nodiscard]] std::string take_back_reason(std::string_view run_id);

} // namespace cafnode::control
