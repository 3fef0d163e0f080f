#include "sim/host/task_queue.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::sim {

bool task_queue::add(base::time_point due, std::function<void()> task) {
  if (waiting_.size() >= tasks_max)
    return false;
  waiting_.push_back({due, next_++, std::move(task)});
  std::push_heap(waiting_.begin(), waiting_.end());
  return true;
}

void task_queue::run(base::time_point now) {
  while (next_due() <= now && !waiting_.empty()) {
    std::pop_heap(waiting_.begin(), waiting_.end());
    const auto task = std::move(waiting_.back().task);
    waiting_.pop_back();
    task();
  }
}

base::time_point task_queue::next_due() const noexcept {
  return waiting_.empty() ? base::time_point::max() : waiting_.front().due;
}

} // namespace cafnode::sim
