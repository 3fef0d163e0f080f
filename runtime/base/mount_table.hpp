#pragma once

#include <iosfwd>
#include <string>
#include <vector>

namespace cafnode::base {

/// One line of /proc/self/mountinfo; see proc(5).
struct mount_entry {
  std::string root;    // the folder of the file system that is mounted; "/" unless it is a bind mount
  std::string point;   // where this process sees it
  std::string type;    // "ext4", "cgroup2"
  std::string options; // of the file system, between commas
};

/// The mounts that `mountinfo` lists, in its order. Lines that cannot be read are left out.
[[nodiscard]] std::vector<mount_entry> read_mount_table(std::istream& mountinfo);

} // namespace cafnode::base
