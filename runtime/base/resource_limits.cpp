#include "runtime/base/resource_limits.hpp"

#include "runtime/base/mount_table.hpp"

#include <algorithm>
#include <fstream>
#include <limits>
#include <sched.h>
#include <string_view>
#include <thread>
#include <utility>

namespace cafnode::base {

namespace {

bool lists_word(const std::string& between_commas, const std::string& word) {
  return ("," + between_commas + ",").find("," + word + ",") != std::string::npos;
}

/// `controllers` are those of a line of /proc/self/cgroup: none in version 2.
bool mounts_hierarchy(const mount_entry& mount, const std::string& controllers) {
  if (controllers.empty())
    return mount.type == "cgroup2";
  const auto has = [&](const char* name) { return lists_word(controllers, name) && lists_word(mount.options, name); };
  return mount.type == "cgroup" && (has("cpu") || has("memory"));
}

/// The path of `group` below the mount's point; none: that mount does not show it.
std::optional<std::string> path_in_mount(const mount_entry& mount, const std::string& group) {
  const auto top = mount.root == "/" ? std::string{} : mount.root;
  if (!(group + "/").starts_with(top + "/") || group.starts_with("/.."))
    return std::nullopt;
  return group == "/" ? std::string{} : group.substr(top.size());
}

/// 0 for "max", for -1 and for a file that is not there.
std::uint64_t positive_number_from(std::istream& file) {
  std::int64_t number = 0;
  return file >> number && number > 0 ? static_cast<std::uint64_t>(number) : 0;
}

std::uint64_t number_in_file(const std::string& path) {
  std::ifstream file{path};
  return positive_number_from(file);
}

/// Of a file with lines like "name 123".
std::uint64_t named_number_in_file(const std::string& path, std::string_view name) {
  std::ifstream file{path};
  for (std::string word; file >> word; file.ignore(std::numeric_limits<std::streamsize>::max(), '\n'))
    if (word == name)
      return positive_number_from(file);
  return 0;
}

/// 0: no quota.
std::uint64_t cores_of_cgroup(const std::string& folder) {
  std::ifstream both{folder + "/cpu.max"};
  const bool is_v2 = both.is_open();
  const auto quota = is_v2 ? positive_number_from(both) : number_in_file(folder + "/cpu.cfs_quota_us");
  const auto period = is_v2 ? positive_number_from(both) : number_in_file(folder + "/cpu.cfs_period_us");
  return period == 0 ? 0 : (quota + period - 1) / period;
}

/// The page cache does not count, as it does not in the machine's figure: the kernel frees it before it kills.
memory_use memory_of_cgroup(const std::string& folder) {
  const auto limit_v2 = number_in_file(folder + "/memory.max");
  const auto limit = limit_v2 != 0 ? limit_v2 : number_in_file(folder + "/memory.limit_in_bytes");
  if (limit == 0)
    return {};
  const auto used = number_in_file(folder + (limit_v2 != 0 ? "/memory.current" : "/memory.usage_in_bytes"));
  const std::string prefix = limit_v2 != 0 ? "" : "total_";
  const auto cache = named_number_in_file(folder + "/memory.stat", prefix + "inactive_file") +
                     named_number_in_file(folder + "/memory.stat", prefix + "active_file");
  return {std::min(limit, used - std::min(used, cache)), limit};
}

std::uint64_t fill_permille(const memory_use& memory) {
  return memory.limit_bytes == 0 ? 0 : memory.used_bytes * 1000 / memory.limit_bytes;
}

} // namespace

resource_limits::resource_limits(std::string root) : root_{std::move(root)} {
  std::ifstream mountinfo{root_ + "/proc/self/mountinfo"};
  const auto mounts = read_mount_table(mountinfo);
  std::ifstream groups{root_ + "/proc/self/cgroup"};
  for (std::string number, controllers, group;
       std::getline(groups, number, ':') && std::getline(groups, controllers, ':') && std::getline(groups, group);)
    for (const auto& mount : mounts) {
      auto path = mounts_hierarchy(mount, controllers) ? path_in_mount(mount, group) : std::nullopt;
      if (!path)
        continue;
      for (; !path->empty(); path->resize(path->rfind('/')))
        folders_.push_back(root_ + mount.point + *path);
      folders_.push_back(root_ + mount.point);
    }
}

std::optional<unsigned> resource_limits::quota_cores() const {
  std::optional<unsigned> least;
  for (const auto& folder : folders_)
    if (const auto cores = static_cast<unsigned>(cores_of_cgroup(folder)); cores != 0)
      least = std::min(least.value_or(cores), cores);
  return least;
}

memory_use resource_limits::memory() const {
  const auto total = named_number_in_file(root_ + "/proc/meminfo", "MemTotal:") * 1024;
  const auto available = named_number_in_file(root_ + "/proc/meminfo", "MemAvailable:") * 1024;
  memory_use fullest{total - std::min(total, available), total};
  for (const auto& folder : folders_)
    if (const auto group = memory_of_cgroup(folder); fill_permille(group) > fill_permille(fullest))
      fullest = group;
  return fullest;
}

unsigned usable_cores() {
  cpu_set_t allowed{};
  const auto cores = ::sched_getaffinity(0, sizeof allowed, &allowed) == 0 ? static_cast<unsigned>(CPU_COUNT(&allowed))
                                                                           : std::thread::hardware_concurrency();
  return std::max(1U, std::min(cores, resource_limits{}.quota_cores().value_or(cores)));
}

} // namespace cafnode::base
