#include "runtime/base/volumes.hpp"

#include "runtime/base/mount_table.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <unistd.h>
#include <vector>

namespace cafnode::base {

namespace {

bool has_trusted_owner(const struct stat& about) {
  return about.st_uid == 0 || about.st_uid == ::geteuid();
}

bool is_member_of(gid_t group) {
  std::vector<gid_t> groups(static_cast<std::size_t>(std::max(::getgroups(0, nullptr), 0)));
  groups.resize(static_cast<std::size_t>(std::max(::getgroups(static_cast<int>(groups.size()), groups.data()), 0)));
  return group == ::getegid() || std::ranges::find(groups, group) != groups.end();
}

/// Empty: there is no such path.
std::filesystem::path real_path_of(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::canonical(path, ignored);
}

bool is_bind_mount(const std::string& path) {
  std::ifstream mountinfo{"/proc/self/mountinfo"};
  const auto mounts = read_mount_table(mountinfo);
  const auto point = real_path_of(path).string();
  // A later mount hides an earlier one.
  const auto top =
      std::find_if(mounts.rbegin(), mounts.rend(), [&point](const auto& each) { return each.point == point; });
  return top != mounts.rend() && top->root != "/";
}

} // namespace

bool is_group_volume(const struct stat& folder) {
  constexpr mode_t marks = S_ISGID | S_IWGRP;
  return S_ISDIR(folder.st_mode) && (folder.st_mode & marks) == marks && has_trusted_owner(folder) &&
         is_member_of(folder.st_gid);
}

bool is_volume(const std::string& path, const struct stat& folder) {
  return (is_group_volume(folder) && (folder.st_mode & S_IWOTH) == 0) ||
         (S_ISDIR(folder.st_mode) && has_trusted_owner(folder) && is_bind_mount(path));
}

bool is_below_private_folder(const std::string& path) {
  for (auto above = real_path_of(path); above.has_relative_path();) {
    above = above.parent_path();

    struct stat about {};

    if (::stat(above.c_str(), &about) == 0 && has_trusted_owner(about) && (about.st_mode & (S_IXGRP | S_IXOTH)) == 0)
      return true;
  }
  return false;
}

mode_t mode_without_volume_group(const std::string& path, const struct stat& file) {
  struct stat folder {};

  const bool is_shared = ::stat(real_path_of(path).parent_path().c_str(), &folder) == 0 && is_group_volume(folder) &&
                         folder.st_gid == file.st_gid;
  return file.st_mode & (is_shared ? 0707U : 0777U);
}

} // namespace cafnode::base
