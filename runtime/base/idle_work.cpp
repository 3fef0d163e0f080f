#include "runtime/base/idle_work.hpp"

#include <utility>

namespace cafnode::base {

namespace {

idle_work*& idle_work_of_thread() noexcept {
  static thread_local idle_work* own = nullptr;
  return own;
}

} // namespace

idle_work::idle_work() noexcept {
  idle_work_of_thread() = this;
}

idle_work::~idle_work() {
  idle_work_of_thread() = nullptr;
}

bool idle_work::add(std::function<void()> work) {
  auto* own = idle_work_of_thread();
  if (own == nullptr)
    return false;
  own->waiting_.push_back(std::move(work));
  return true;
}

void idle_work::run() {
  due_ = time_point::max();
  for (const auto& each : std::exchange(waiting_, {}))
    each();
}

} // namespace cafnode::base
