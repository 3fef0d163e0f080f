#include "chaos/shipped_scripts.hpp"

#include <algorithm>
#include <filesystem>

namespace cafnode::chaos {

namespace {

namespace files = std::filesystem;

/// Empty: there is none.
files::path shipped_folder() {
  std::error_code ignored;
  const auto prefix = files::read_symlink("/proc/self/exe", ignored).parent_path().parent_path();
  // A checkout has its programs in build/PRESET/bin, or in build/bin.
  for (const auto& each : {prefix / "share/caf-node/chaos", prefix.parent_path().parent_path() / "conf/chaos",
                           prefix.parent_path() / "conf/chaos"})
    if (each.is_absolute() && files::is_directory(each, ignored))
      return each;
  return {};
}

} // namespace

std::string find_script(const std::string& given) {
  std::error_code ignored;
  const auto folder = shipped_folder();
  if (folder.empty() || given.find('/') != std::string::npos ||
      (files::exists(given, ignored) && !files::is_directory(given, ignored)))
    return given;
  const auto shipped = folder / (given.ends_with(".yaml") ? given : given + ".yaml");
  return files::is_regular_file(shipped, ignored) ? shipped.string() : given;
}

std::vector<std::string> shipped_scripts() {
  std::vector<std::string> names;
  std::error_code ignored;
  for (const auto& each : files::directory_iterator{shipped_folder(), ignored})
    if (each.path().extension() == ".yaml")
      names.push_back(each.path().stem());
  std::ranges::sort(names);
  return names;
}

} // namespace cafnode::chaos
