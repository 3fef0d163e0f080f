#pragma once

#include "control/config/chaos_versions.hpp"
#include "control/config/config_store.hpp"

// Takes what chaos runs have pushed out of a configuration's text.
namespace cafnode::control {

/// `text` without what the run has pushed.
[[nodiscard]] std::string without_run(const config_store& store, std::string text, std::string_view run_id);

/// The text of a version without the pushes that stood then, and have been taken back since.
[[nodiscard]] std::string without_ended_runs(const config_store& store, config_version version);

/// The ID of a run that has pushed a version up to `last_version`, of which something is left in `text`. Empty: none
/// has.
[[nodiscard]] std::string run_left_in(const config_store& store, const std::string& text, std::uint64_t last_version);

} // namespace cafnode::control
