#pragma once

#include "runtime/base/time.hpp"

#include <algorithm>

namespace cafnode::pool {

/// How long a node has to be back before it gets connections again. The wait triples with each loss in a row, because
/// each loss cancels orders and may place hedge orders. Pure.
class return_wait {
public:
  static constexpr std::chrono::seconds least{10};
  static constexpr std::chrono::hours most{1};
  /// Losses are in a row until the node has gone without one for this long after its wait.
  static constexpr std::chrono::minutes forgotten_after{10};

  void count_loss() noexcept {
    span_ = losses_ == 0 ? span_ : std::min<base::duration>(3 * span_, most);
    ++losses_;
    ++losses_of_run_;
  }

  void count_restart() noexcept { losses_of_run_ = 0; }

  [[nodiscard]] base::duration span() const noexcept { return span_; }

  [[nodiscard]] unsigned losses() const noexcept { return losses_; }

  /// It has lost its connections repeatedly without a restart, as a node does that is starved of CPU.
  [[nodiscard]] bool is_unstable() const noexcept { return losses_of_run_ > 1; }

private:
  base::duration span_ = least;
  unsigned losses_ = 0;
  unsigned losses_of_run_ = 0;
};

} // namespace cafnode::pool
