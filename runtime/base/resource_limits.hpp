#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::base {

/// Memory that is in use and cannot be reclaimed, and how much there may be.
struct memory_use {
  std::uint64_t used_bytes = 0;
  std::uint64_t limit_bytes = 0; // 0: not known
};

/// What the cgroups of this process, version 1 or 2, allow it. The limits are read at each call. Any thread.
class resource_limits {
public:
  /// Finds the cgroups. `root` stands before every path: another one is for tests.
  explicit resource_limits(std::string root = {});

  /// The tightest CPU quota in cores, rounded up; none: there is no quota.
  [[nodiscard]] std::optional<unsigned> quota_cores() const;

  /// Of the machine or of a cgroup with a limit, whichever is fuller.
  [[nodiscard]] memory_use memory() const;

private:
  std::string root_;
  std::vector<std::string> folders_; // of its own cgroups and of all that are visible above them
};

/// How many cores this thread can keep busy, by its affinity and its CPU quota. At least 1.
[[nodiscard]] unsigned usable_cores();

} // namespace cafnode::base
