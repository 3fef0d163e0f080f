#include "runtime/store/state_folder.hpp"

#include "runtime/store/disk_folder.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <sys/stat.h>
#include <unistd.h>

namespace cafnode::store {

namespace {

/// The XDG specification has a relative path ignored.
std::filesystem::path absolute_path_in(const char* variable) {
  const char* text = std::getenv(variable); // NOLINT(concurrency-mt-unsafe): nothing changes the environment
  return text != nullptr && *text == '/' ? text : "";
}

/// $HOME outlives a change of user, and its owner could not use what another user has made there.
result<std::filesystem::path> own_home() {
  const auto refuse = [](const std::string& why) {
    return base::failure{fault{"there is no place for the state folder, since " + why,
                               "name a folder with --state, or set XDG_STATE_HOME", true}};
  };
  auto home = absolute_path_in("HOME");
  if (home.empty())
    return refuse("$HOME names no folder");

  struct stat about {};

  if (::stat(home.c_str(), &about) != 0 || !S_ISDIR(about.st_mode))
    return refuse("the home folder " + home.string() + " is not there");
  if (about.st_uid != ::geteuid())
    return refuse("the home folder " + home.string() + " belongs to another user");
  return home;
}

} // namespace

std::string file_name_of_node(std::string node) {
  std::ranges::replace(node, '/', '-');
  if (node.starts_with('.'))
    node.front() = '-';
  return node;
}

result<std::string> default_state_folder(const std::string& node) {
  auto states = absolute_path_in("XDG_STATE_HOME");
  if (states.empty()) {
    const auto home = own_home();
    if (!home)
      return base::failure{home.fault()};
    states = home.value() / ".local/state";
  }
  return (states / "caf-node" / file_name_of_node(node)).string();
}

std::optional<fault> make_folders(const std::string& path) {
  std::filesystem::path folder;
  for (const auto& name : std::filesystem::path{path}) {
    folder /= name;
    if (std::error_code ignored; std::filesystem::is_directory(folder, ignored))
      continue;
    if (::mkdir(folder.c_str(), 0700) != 0 && errno != EEXIST)
      return system_fault(errno, "cannot make the folder " + folder.string());
    if (const auto synced = sync_name_of(folder); !synced)
      return system_fault(synced.fault(), "cannot keep the new folder " + folder.string());
  }
  return std::nullopt;
}

} // namespace cafnode::store
