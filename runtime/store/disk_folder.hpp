#pragma once

#include "runtime/store/fault.hpp"
#include "runtime/store/files.hpp"

#include <memory>
#include <string>

namespace cafnode::store {

/// Opens the folder at `path`, made with mode 0700 if it is missing (the one above it must be there), and holds it by a
/// lock on the file `lock` in it: no other process can open it as long as this lives. One that is not this user's or
/// that lets others in is refused; one that a volume's fsGroup was let into is closed again.
[[nodiscard]] result<std::unique_ptr<files>> open_folder(const std::string& path);

/// Makes the name `path`, after it was made or renamed to, survive a loss of power.
[[nodiscard]] outcome<done> sync_name_of(const std::string& path);

/// Gives `path` the content `text`, with mode 0600. After a loss of power it has the old content or the new one, and
/// the new one once this has returned.
[[nodiscard]] outcome<done> replace_file(const std::string& path, std::string_view text);

} // namespace cafnode::store
