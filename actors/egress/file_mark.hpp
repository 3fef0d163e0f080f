#pragma once

#include "runtime/base/time.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <sys/stat.h>
#include <utility>

namespace cafnode::egress {

/// Another one when a file was replaced, written or given other rights.
using file_mark = std::array<std::int64_t, 4>;

[[nodiscard]] inline file_mark mark_of(const std::string& path) {
  struct stat about {};

  if (path.empty() || ::stat(path.c_str(), &about) != 0)
    return {};
  return {static_cast<std::int64_t>(about.st_ino), about.st_size, about.st_ctim.tv_sec, about.st_ctim.tv_nsec};
}

/// Tells when a file has changed and then stayed as it is, so that one which is being written is not read.
class file_watch {
public:
  /// True also at the first call, which does not wait.
  [[nodiscard]] bool has_changed(const std::string& path, base::time_point now) {
    constexpr std::chrono::milliseconds at_rest{300};
    const auto mark = mark_of(path);
    if (std::exchange(seen_, mark) != mark)
      since_ = now;
    return (!told_ || now - since_ >= at_rest) && std::exchange(told_, mark) != mark;
  }

private:
  file_mark seen_{};
  std::optional<file_mark> told_;
  base::time_point since_{};
};

} // namespace cafnode::egress
