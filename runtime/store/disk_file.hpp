#pragma once

#include "runtime/store/files.hpp"

#include <memory>
#include <string>

namespace cafnode::store {

/// Opens a file of the folder that has this descriptor; only this user may read it. Made, empty, when it is not there
/// and `makes`.
[[nodiscard]] outcome<std::unique_ptr<file>> open_disk_file(int folder, const std::string& name, bool makes);

/// The name of a file system, by statfs(2)'s type, if it can need new room to overwrite a file; else empty.
[[nodiscard]] std::string_view copy_on_write_name(std::uint32_t file_system_type) noexcept;

/// What an operator must know about a full disk if `folder` is on such a file system; else empty.
[[nodiscard]] std::string copy_on_write_warning(const std::string& folder);

/// Whether this path is that of the open file, or folder.
[[nodiscard]] bool leads_to(const std::string& path, int descriptor);

} // namespace cafnode::store
