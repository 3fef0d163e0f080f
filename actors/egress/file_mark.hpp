#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <sys/stat.h>

namespace cafnode::egress {

/// Another one when a file was replaced, written or given other rights.
using file_mark = std::array<std::int64_t, 4>;

[[nodiscard]] inline file_mark mark_of(const std::string& path) {
  struct stat about {};

  if (path.empty() || ::stat(path.c_str(), &about) != 0)
    return {};
  return {static_cast<std::int64_t>(about.st_ino), about.st_size, about.st_ctim.tv_sec, about.st_ctim.tv_nsec};
}

} // namespace cafnode::egress
