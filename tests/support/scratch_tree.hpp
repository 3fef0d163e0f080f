#pragma once

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string>

namespace cafnode::test {

/// A folder of mode 0700 in /tmp, which goes with this.
class scratch_tree {
public:
  scratch_tree() {
    if (::mkdtemp(root_.data()) == nullptr)
      throw std::runtime_error{"no folder in /tmp"};
  }

  scratch_tree(const scratch_tree&) = delete;
  scratch_tree& operator=(const scratch_tree&) = delete;

  ~scratch_tree() {
    std::error_code ignored;
    std::filesystem::remove_all(root_, ignored);
  }

  [[nodiscard]] const std::string& root() const noexcept { return root_; }

  /// Writes the file `name`, which begins with a slash, and makes its folders.
  void put(const std::string& name, const std::string& text) const {
    const std::filesystem::path path = root_ + name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream{path} << text;
  }

private:
  std::string root_ = "/tmp/cafnode-test-XXXXXX";
};

} // namespace cafnode::test
