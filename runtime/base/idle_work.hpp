#pragma once

#include "runtime/base/time.hpp"

#include <algorithm>
#include <functional>
#include <vector>

namespace cafnode::base {

/// Work that waits until its thread's loop has nothing else to do, so that it is done once for a whole burst of events.
/// The loop makes one of these on its thread.
class idle_work {
public:
  static constexpr std::chrono::milliseconds wait_max{4};

  idle_work() noexcept;
  ~idle_work();
  idle_work(const idle_work&) = delete;
  idle_work& operator=(const idle_work&) = delete;

  /// False: this thread has no loop, and `work` is dropped.
  [[nodiscard]] static bool add(std::function<void()> work);

  [[nodiscard]] bool is_empty() const noexcept { return waiting_.empty(); }

  /// Whether it has to run, however busy the loop is. The wait counts from the first such question.
  [[nodiscard]] bool is_overdue(time_point now) noexcept {
    due_ = std::min(due_, now + wait_max);
    return now >= due_;
  }

  void run();

private:
  std::vector<std::function<void()>> waiting_;
  time_point due_ = time_point::max();
};

} // namespace cafnode::base
