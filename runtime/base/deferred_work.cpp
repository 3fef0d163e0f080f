#include "runtime/base/deferred_work.hpp"

#include <utility>

namespace cafnode::base {

namespace {

deferred_work*& collector_of_thread() noexcept {
  static thread_local deferred_work* collector = nullptr;
  return collector;
}

} // namespace

deferred_work::collecting::collecting(deferred_work& into) noexcept
    : outer_{std::exchange(collector_of_thread(), &into)} {}

deferred_work::collecting::~collecting() {
  collector_of_thread() = outer_;
}

void deferred_work::defer(std::function<void()> work) {
  if (auto* collector = collector_of_thread())
    collector->waiting_.push_back(std::move(work));
  else
    work();
}

bool deferred_work::is_collecting() noexcept {
  return collector_of_thread() != nullptr;
}

void deferred_work::run() {
  for (auto& each : waiting_)
    if (each) // else it has run, and a later one has thrown
      std::exchange(each, nullptr)();
  waiting_.clear();
}

} // namespace cafnode::base
