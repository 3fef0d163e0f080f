#include "apps/node/counter_folder.hpp"

#include "runtime/store/crc32c.hpp"
#include "runtime/store/disk_folder.hpp"
#include "runtime/store/state_folder.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace cafnode::node {

namespace {

namespace fs = std::filesystem;

constexpr std::string_view counters_name = "counters";
constexpr std::string_view state_note = "state"; // a file beside a counter, with the path of its state folder

/// Absolute, and without a slash at its end.
std::string whole_path(const std::string& folder) {
  std::error_code ignored;
  auto path = fs::absolute(folder, ignored).lexically_normal().string();
  if (path.ends_with('/'))
    path.pop_back();
  return path;
}

/// The same for each way to spell the folder.
std::string real_path(const std::string& folder) {
  std::error_code error;
  const auto path = fs::canonical(folder, error);
  return error ? whole_path(folder) : path.string();
}

/// Anybody can make a folder or a link in /dev/shm, and a counter of theirs could halt the node or confirm a copy.
bool is_own_folder(const std::string& path) {
  struct stat about {};

  return ::lstat(path.c_str(), &about) == 0 && S_ISDIR(about.st_mode) && about.st_uid == ::geteuid() &&
         (about.st_mode & S_IWOTH) == 0;
}

std::string folder_in(const std::string& runtime_folder, const counter_request& request) {
  return fmt::format("{}/{}/{}-{:08x}", runtime_folder, counters_name, store::file_name_of_node(request.node),
                     store::crc32c(real_path(request.state_folder)));
}

/// A state folder is away while a copy is put back, so only the end of the folder above it shows that it is gone.
void remove_orphans(const fs::path& counters) {
  std::error_code ignored;
  std::vector<fs::path> folders;
  for (fs::directory_iterator entry{counters, ignored}; entry != fs::directory_iterator{}; entry.increment(ignored))
    folders.push_back(entry->path());
  if (folders.size() <= counters_max)
    return;
  for (const auto& folder : folders) {
    std::string state;
    std::getline(std::ifstream{folder / state_note}, state, '\0');
    if (state.empty() || fs::status(fs::path{state}.parent_path(), ignored).type() != fs::file_type::not_found)
      continue;
    if (const auto held = store::open_folder(folder))
      fs::remove_all(folder, ignored);
  }
}

store::result<std::unique_ptr<store::files>> open_in_memory(const counter_request& request) {
  const auto& runtime_folder = request.runtime_folders.front();
  if (::mkdir(runtime_folder.c_str(), 0700) != 0 && errno != EEXIST)
    return base::failure{store::system_fault(errno, "cannot make the counter's folder " + runtime_folder)};
  if (!is_own_folder(runtime_folder))
    return base::failure{store::fault{runtime_folder + " is not a private folder of this user", "remove it", true}};
  const fs::path folder = folder_in(runtime_folder, request);
  if (auto wrong = store::make_folders(folder.parent_path()))
    return base::failure{std::move(*wrong)};
  remove_orphans(folder.parent_path());
  auto opened = store::open_folder(folder);
  if (opened)
    static_cast<void>(store::replace_file(folder / state_note, real_path(request.state_folder)));
  return opened;
}

store::result<std::unique_ptr<store::files>> open_named(const counter_request& request) {
  const auto state = whole_path(request.state_folder);
  const auto folder = whole_path(request.named_folder);
  if ((folder + "/").starts_with(state + "/"))
    return base::failure{store::fault{"--counter " + folder + " is inside the state folder",
                                      "a copy of the state would include it: name a folder outside " + state, true}};
  if (::mkdir(folder.c_str(), 0700) == 0)
    static_cast<void>(store::sync_name_of(folder));
  else if (errno != EEXIST)
    return base::failure{store::system_fault(errno, "cannot make the counter's folder " + folder)};
  return store::open_folder(folder + "/orders");
}

/// Where earlier starts may have left the counter. The place on the disk is last, since a copy can bring that back.
std::vector<std::string> earlier_folders(const counter_request& request) {
  std::vector<std::string> folders;
  for (const auto& runtime_folder : request.runtime_folders)
    if (is_own_folder(runtime_folder))
      folders.push_back(folder_in(runtime_folder, request));
  folders.push_back(whole_path(request.state_folder) + "-counter/orders");
  return folders;
}

} // namespace

store::result<std::shared_ptr<store::sync_counter>> open_counter(const counter_request& request) {
  auto opened = request.named_folder.empty() ? open_in_memory(request) : open_named(request);
  if (!opened)
    return base::failure{opened.fault()};
  for (const auto& folder : earlier_folders(request)) {
    if (std::error_code ignored; !fs::is_directory(folder, ignored))
      continue;
    // The lock leaves out the folder that was just opened, and that of a node which runs.
    if (const auto earlier = store::open_folder(folder))
      store::sync_counter::move(*earlier.value(), *opened.value());
  }
  return store::sync_counter::open(std::move(opened).value(), request.new_id);
}

} // namespace cafnode::node
