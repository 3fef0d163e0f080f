#include "chaos/stage/small_disk.hpp"

#include <fmt/format.h>

#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

namespace cafnode::chaos {

namespace {

constexpr std::string_view ballast_name = "ballast";
constexpr std::chrono::milliseconds fill_every{100};

bool enter_mount_namespace() {
  const auto user = ::geteuid();
  const auto group = ::getegid();
  if (::unshare(CLONE_NEWNS) != 0) {
    if (::unshare(CLONE_NEWUSER | CLONE_NEWNS) != 0)
      return false;
    std::ofstream{"/proc/self/setgroups"} << "deny";
    std::ofstream{"/proc/self/uid_map"} << fmt::format("{0} {0} 1", user);
    std::ofstream{"/proc/self/gid_map"} << fmt::format("{0} {0} 1", group);
  }
  return ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0;
}

void grow_ballast(const std::stop_token& end, const std::filesystem::path& file, std::chrono::milliseconds full_after) {
  const int ballast = ::open(file.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
  off_t size = 0;
  for (auto steps_left = full_after / fill_every; ballast >= 0 && !end.stop_requested(); --steps_left) {
    std::error_code ignored;
    const auto room = static_cast<off_t>(std::filesystem::space(file, ignored).available);
    if (const auto more = room / std::max<off_t>(steps_left, 1);
        more > 0 && ::posix_fallocate(ballast, size, more) == 0)
      size += more;
    std::this_thread::sleep_for(fill_every);
  }
  ::close(ballast);
}

} // namespace

base::result<std::unique_ptr<small_disk>, std::string> small_disk::mount_on(std::filesystem::path folder) {
  if (!enter_mount_namespace() ||
      ::mount("tmpfs", folder.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, "size=256m,mode=700") != 0)
    return base::failure{fmt::format("disk_fills needs a file system for each node, and none can be mounted ({}): run "
                                     "this under `unshare -rm`, or with --world simulation",
                                     std::strerror(errno))};
  return std::make_unique<small_disk>(std::move(folder));
}

small_disk::~small_disk() {
  free();
  ::umount2(folder_.c_str(), MNT_DETACH);
}

void small_disk::fill(std::chrono::milliseconds full_after) {
  free();
  filler_ = std::jthread{grow_ballast, folder_ / ballast_name, full_after};
}

void small_disk::free() {
  filler_ = {};
  std::error_code ignored;
  std::filesystem::remove(folder_ / ballast_name, ignored);
}

} // namespace cafnode::chaos
