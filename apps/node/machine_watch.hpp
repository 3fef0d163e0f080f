#pragma once

#include "runtime/base/time.hpp"
#include "runtime/cluster/members/member.hpp"

#include <cstdint>
#include <string>
#include <utility>

namespace cafnode::node {

/// How this process and its machine do: processor, memory, disk. One thread.
class machine_watch {
public:
  /// `folder` is on the disk that matters; empty: none does.
  explicit machine_watch(std::string folder) : folder_{std::move(folder)} {}

  /// The processor's part is that since the last look.
  [[nodiscard]] cluster::health look();

private:
  std::string folder_;
  base::time_point looked_{};
  std::int64_t used_us_ = 0;
};

} // namespace cafnode::node
