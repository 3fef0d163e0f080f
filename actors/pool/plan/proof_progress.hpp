#pragma once

#include "runtime/base/time.hpp"

#include <cstddef>

namespace cafnode::pool {

/// When a connection that is not live yet last got further with its orders in doubt. Only a new low counts, so a
/// session that breaks and proves the same orders again and again makes no progress. Pure.
class proof_progress {
public:
  void look(std::size_t in_doubt, base::time_point now) noexcept {
    if (in_doubt > most_) {
      most_ = least_ = in_doubt;
    } else if (in_doubt < least_) {
      least_ = in_doubt;
      last_ = now;
    }
  }

  /// The clock's zero if there was none.
  [[nodiscard]] base::time_point last() const noexcept { return last_; }

private:
  std::size_t most_ = 0;
  std::size_t least_ = 0;
  base::time_point last_{};
};

} // namespace cafnode::pool
