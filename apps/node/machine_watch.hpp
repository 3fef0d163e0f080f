#pragma once

#include "runtime/base/resource_limits.hpp"
#include "runtime/base/time.hpp"
#include "runtime/cluster/members/member.hpp"

#include <cstdint>
#include <string>

namespace cafnode::node {

/// How this process and its machine do: processor, memory, disk. One thread.
class machine_watch {
public:
  /// `folder` is on the disk that matters; empty: none does.
  explicit machine_watch(std::string folder);

  /// The processor's part is that since the last look.
  [[nodiscard]] cluster::health look();

private:
  std::string folder_;
  base::resource_limits limits_;
  bool may_ask_clock_; // systemd's @system-service kills who asks the kernel how right its clock is
  base::time_point looked_{};
  std::int64_t used_us_ = 0;
};

} // namespace cafnode::node
