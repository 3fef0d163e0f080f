#include "runtime/base/mount_table.hpp"

#include <charconv>
#include <sstream>

namespace cafnode::base {

namespace {

/// The kernel writes a space, a tab, a line end and a backslash as three octal digits.
std::string unescape_mount_path(const std::string& text) {
  std::string path;
  for (std::size_t at = 0; at < text.size(); ++at) {
    int code = 0;
    const char* digits = text.data() + at + 1;
    const bool is_escape =
        text[at] == '\\' && at + 3 < text.size() && std::from_chars(digits, digits + 3, code, 8).ptr == digits + 3;
    path += is_escape ? static_cast<char>(code) : text[at];
    at += is_escape ? 3 : 0;
  }
  return path;
}

} // namespace

std::vector<mount_entry> read_mount_table(std::istream& mountinfo) {
  std::vector<mount_entry> mounts;
  for (std::string line; std::getline(mountinfo, line);) {
    std::istringstream fields{line};
    std::string skipped;
    mount_entry mount;
    fields >> skipped >> skipped >> skipped >> mount.root >> mount.point;
    while (fields >> skipped && skipped != "-")
      continue;
    if (fields >> mount.type >> skipped >> mount.options)
      mounts.push_back({unescape_mount_path(mount.root), unescape_mount_path(mount.point), mount.type, mount.options});
  }
  return mounts;
}

} // namespace cafnode::base
