#pragma once

#include "chaos/replay/session_replay.hpp"

#include <filesystem>

namespace cafnode::chaos {

struct recording {
  std::vector<recorded_session> sessions;
  std::vector<std::string> notes; // what it lacks, for a person
  std::size_t damaged = 0;        // lines
};

/// A line that is cut short is left out, with a note. Throws std::invalid_argument for what is no
/// recording, is larger than any, or cannot be read by this version.
[[nodiscard]] recording read_recording(const std::filesystem::path& file);

} // namespace cafnode::chaos
