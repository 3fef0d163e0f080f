#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <type_traits>

namespace cafnode::cluster {

/// A bounded queue from one thread to one other. Neither ever waits, takes a lock or allocates.
template<class Value, std::size_t Capacity>
class spsc_ring {
  static_assert(std::is_trivially_copyable_v<Value> && std::atomic<std::size_t>::is_always_lock_free);

public:
  /// The producer's. False: it is full.
  bool push(const Value& value) noexcept {
    const auto end = pushed_.load(std::memory_order_relaxed);
    if (end - popped_.load(std::memory_order_acquire) == Capacity)
      return false;
    slots_[end % Capacity] = value;
    pushed_.store(end + 1, std::memory_order_release);
    return true;
  }

  /// The producer's.
  [[nodiscard]] bool is_half_full() const noexcept {
    return 2 * (pushed_.load(std::memory_order_relaxed) - popped_.load(std::memory_order_relaxed)) >= Capacity;
  }

  /// The consumer's: calls `take` for what is there now, oldest first, and not for what comes meanwhile.
  template<class Take>
  void drain(Take take) {
    const auto end = pushed_.load(std::memory_order_acquire);
    for (auto next = popped_.load(std::memory_order_relaxed); next != end; ++next) {
      const Value value = slots_[next % Capacity];
      popped_.store(next + 1, std::memory_order_release);
      take(value);
    }
  }

private:
  std::array<Value, Capacity> slots_{};
  std::atomic<std::size_t> pushed_{0};
  std::atomic<std::size_t> popped_{0};
};

} // namespace cafnode::cluster
