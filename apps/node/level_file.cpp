#include "apps/node/level_file.hpp"

#include "runtime/base/level.hpp"
#include "runtime/store/disk_folder.hpp"
#include "runtime/store/state_folder.hpp"

#include <fstream>

namespace cafnode::node {

std::optional<store::fault> claim_for_level(const std::string& state_folder) {
  const auto path = state_folder + "/level";
  std::uint32_t stored = 0;
  std::ifstream{path} >> stored;
  if (stored > base::level)
    return store::fault{state_folder + " was written by a later version of caf-node",
                        "run that version, or restore a backup of this one into an empty folder", true};
  // A folder that cannot be written is reported by the journal, which also refuses a later level without this file.
  if (stored < base::level && !store::make_folders(state_folder))
    static_cast<void>(store::replace_file(path, std::to_string(base::level) + "\n"));
  return std::nullopt;
}

} // namespace cafnode::node
