#pragma once

#include <array>
#include <atomic>

namespace cafnode::cluster {

/// The latest value that one thread wrote, for one other to read. Neither ever waits or takes a lock.
template<class Value>
class triple_buffer {
public:
  void write(const Value& value) noexcept {
    slots_[back_] = value;
    back_ = middle_.exchange(back_ | fresh, std::memory_order_acq_rel) & ~fresh;
  }

  /// Valid until the next read. Before the first write it is `Value{}`.
  [[nodiscard]] const Value& read() noexcept {
    if ((middle_.load(std::memory_order_acquire) & fresh) != 0)
      front_ = middle_.exchange(front_, std::memory_order_acq_rel) & ~fresh;
    return slots_[front_];
  }

private:
  static constexpr unsigned fresh = 4; // beside the index in `middle_`: written, and not read yet

  std::array<Value, 3> slots_{};
  unsigned back_ = 0; // the writer's
  std::atomic<unsigned> middle_{1};
  unsigned front_ = 2; // the reader's
};

} // namespace cafnode::cluster
