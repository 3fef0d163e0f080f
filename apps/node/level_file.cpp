#include "apps/node/level_file.hpp"

#include "runtime/base/level.hpp"
#include "runtime/store/disk_folder.hpp"
#include "runtime/store/state_folder.hpp"

#include <fstream>

namespace cafnode::node {

namespace {

std::uint32_t stored_level(const std::string& state_folder) {
  std::uint32_t level = 0;
  std::ifstream{state_folder + "/level"} >> level;
  return level;
}

} // namespace

std::optional<store::fault> check_level(const std::string& state_folder) {
  if (stored_level(state_folder) > base::level)
    return store::fault{state_folder + " was written by a later version of caf-node",
                        "run that version, or restore a backup of this one into an empty folder", true};
  return std::nullopt;
}

void store_level(const std::string& state_folder) {
  // A folder that cannot be written is reported by the journal, which also refuses a later level without this file.
  if (stored_level(state_folder) < base::level)
    static_cast<void>(store::replace_file(state_folder + "/level", std::to_string(base::level) + "\n"));
}

} // namespace cafnode::node
