#pragma once

#include <doctest/doctest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

namespace cafnode::test {

/// An exchange's documented and recorded frames, from its folder in $CAFNODE_FRAMES.
class real_frames {
public:
  explicit real_frames(const char* venue) {
    if (const char* named = std::getenv("CAFNODE_FRAMES"); named != nullptr && *named != '\0')
      folder_ = std::filesystem::path{named} / venue;
  }

  [[nodiscard]] bool are_missing() const { return !std::filesystem::is_directory(folder_); }

  /// The frame, with `from` replaced where it is of an account or a request that the machine would not know.
  std::string operator()(const std::string& name, const std::string& from = {}, const std::string& to = {}) const {
    std::stringstream text;
    text << std::ifstream{folder_ / name}.rdbuf();
    auto found = text.str();
    REQUIRE(found.find(from) != std::string::npos);
    return found.replace(found.find(from), from.size(), to);
  }

private:
  std::filesystem::path folder_;
};

} // namespace cafnode::test
