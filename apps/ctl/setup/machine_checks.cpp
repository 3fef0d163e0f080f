#include "apps/ctl/setup/examined_host.hpp"
#include "apps/node/file_plan.hpp"
#include "runtime/base/descriptor.hpp"
#include "runtime/base/mount_table.hpp"
#include "runtime/base/resource_limits.hpp"
#include "runtime/base/volumes.hpp"

#include <fmt/format.h>

#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <limits>
#include <sched.h>
#include <sstream>
#include <sys/resource.h>
#include <sys/statvfs.h>
#include <sys/timex.h>

namespace cafnode::setup {

namespace {

namespace fs = std::filesystem;

pid_t node_process(const examined_host& host) {
  return host.node ? host.node->process : 0;
}

/// A hard limit of a process, by its title in /proc/PID/limits; unlike prlimit, that needs no rights.
std::optional<std::uint64_t> limit_of(pid_t process, std::string_view title) {
  std::ifstream limits{process == 0 ? "/proc/self/limits" : fmt::format("/proc/{}/limits", process)};
  for (std::string line; std::getline(limits, line);) {
    if (!line.starts_with(title))
      continue;
    std::istringstream words{line.substr(title.size())};
    std::string soft;
    std::uint64_t hard = 0;
    return words >> soft >> hard ? hard : std::numeric_limits<std::uint64_t>::max(); // or "unlimited"
  }
  return std::nullopt;
}

bool has_real_time_thread(pid_t process) {
  std::error_code gone;
  for (const auto& task : fs::directory_iterator{fmt::format("/proc/{}/task", process), gone})
    if ((::sched_getscheduler(std::stoi(task.path().filename())) & ~SCHED_RESET_ON_FORK) == SCHED_FIFO)
      return true;
  return false;
}

/// Tries it on the calling thread, with the failure detector's priority.
bool may_use_real_time() {
  const sched_param urgent{40}, ordinary{0};
  return ::sched_setscheduler(0, SCHED_FIFO, &urgent) == 0 && ::sched_setscheduler(0, SCHED_OTHER, &ordinary) == 0;
}

std::string file_system_of(const fs::path& folder) {
  std::ifstream table{"/proc/self/mountinfo"};
  base::mount_entry nearest{{}, {}, "an unknown file system", {}};
  for (const auto& mount : base::read_mount_table(table))
    if (mount.point.size() >= nearest.point.size() &&
        (mount.point == "/" || (folder.string() + "/").starts_with(mount.point + "/")))
      nearest = mount;
  return nearest.type;
}

/// Overwrites a block of a file that has no name, as the journal overwrites its reserved space.
void time_syncs(const fs::path& folder, std::chrono::milliseconds budget, disk_facts& disk) {
  constexpr std::size_t syncs_max = 20;
  std::string name = folder / ".doctor-XXXXXX";
  const base::descriptor file{::mkostemp(name.data(), O_CLOEXEC)};
  if (file.get() < 0 || ::unlink(name.c_str()) != 0) {
    disk.error = fmt::format("cannot write in {}: {}", folder.string(), std::strerror(errno));
    return;
  }
  const std::string block(4096, 'x');
  for (const auto end = base::clock::now() + budget; disk.syncs.size() < syncs_max && base::clock::now() < end;) {
    const auto began = base::clock::now();
    if (::pwrite(file.get(), block.data(), block.size(), 0) < 0 || ::fdatasync(file.get()) != 0) {
      disk.error = fmt::format("cannot sync a file: {}", std::strerror(errno));
      return;
    }
    disk.syncs.push_back(std::chrono::duration_cast<std::chrono::microseconds>(base::clock::now() - began));
  }
}

std::string why_not_private(const fs::path& folder) {
  struct stat about {};

  if (::stat(folder.c_str(), &about) != 0 || !S_ISDIR(about.st_mode))
    return "it is no folder";
  if (base::is_volume(folder, about))
    return {};
  if (about.st_uid != ::geteuid())
    return fmt::format("it belongs to user {}, and this is user {}", about.st_uid, ::geteuid());
  return (about.st_mode & S_IWOTH) != 0 ? "everybody can write to it" : "";
}

disk_facts measure_disk(const examined_host& host) {
  disk_facts disk{host.state_folder};
  if (disk.folder.empty())
    return disk;
  std::error_code failed;
  auto folder = fs::weakly_canonical(fs::absolute(disk.folder), failed);
  const bool exists = !failed && fs::exists(folder, failed);
  if (exists)
    disk.error = why_not_private(folder);
  while (!failed && !fs::exists(folder, failed))
    folder = folder.parent_path();

  struct statvfs room {};

  if (failed || ::statvfs(folder.c_str(), &room) != 0)
    disk.error = failed ? failed.message() : std::strerror(errno);
  if (!disk.error.empty())
    return disk;
  disk.free_bytes = std::uint64_t{room.f_bavail} * room.f_frsize;
  disk.file_system = file_system_of(folder);
  // systemd makes the service's folder at the first start, where this user could not.
  if (exists || folder != "/var/lib" || ::access(folder.c_str(), W_OK) == 0)
    time_syncs(folder, host.timeout / 4, disk);
  return disk;
}

} // namespace

base::wall_time wall_clock_now() {
  return std::chrono::time_point_cast<base::wall_time::duration>(std::chrono::system_clock::now());
}

findings check_clock() {
  ntptimeval kept{};
  const int state = ::ntp_gettime(&kept);
  clock_facts clock;
  if (state >= 0 && state != TIME_ERROR)
    clock.error_max = std::chrono::microseconds{kept.maxerror};
  return {assess(clock)};
}

findings check_limits(const examined_host& host) {
  const auto& config = host.config;
  node::file_needs needs{config.io_threads != 0 ? config.io_threads : base::usable_cores(), 0,
                         !config.cluster.identity.empty()};
  for (const auto& exchange : config.exchanges)
    for (const auto& entry : exchange.connections)
      needs.connections += entry.count;
  rlimit own{};
  ::getrlimit(RLIMIT_NOFILE, &own);
  const auto of_node = node_process(host) != 0 ? limit_of(node_process(host), "Max open files") : std::nullopt;
  const auto files_max = of_node.value_or(own.rlim_max);
  const base::resource_limits cgroup;
  const auto memory = cgroup.memory();
  auto found = assess(
      limit_facts{of_node.has_value(), files_max, node::plan_files(files_max, needs).needed,
                  config.gateway.enabled ? 2 * std::uint64_t{config.gateway.sockets_max} : 0, cgroup.quota_cores(),
                  memory.limit_bytes == 0 ? std::numeric_limits<std::uint64_t>::max()
                                          : memory.limit_bytes - std::min(memory.used_bytes, memory.limit_bytes)});
  if (config.io_wait == conf::io_wait::spin && !host.node &&
      std::max<std::size_t>(config.io_threads, 1) >= base::usable_cores())
    found.push_back({"limits", verdict::fail,
                     "node.io_wait: spin takes a core for each I/O thread, and none would stay free",
                     "lower node.io_threads, or write `block`"});
  return found;
}

findings check_priority(const examined_host& host) {
  if (host.config.cluster.identity.empty()) // only the failure detector uses it
    return {};
  const pid_t process = node_process(host);
  return {assess(priority_facts{process != 0, process != 0 ? has_real_time_thread(process) : may_use_real_time(),
                                limit_of(process, "Max locked memory").value_or(0)})};
}

findings check_disk(const examined_host& host) {
  return assess(measure_disk(host));
}

} // namespace cafnode::setup
