#pragma once

#include <atomic>
#include <cstdint>

namespace cafnode::base {

/// Lets a reader of a large table see that it has not changed. The table renews its stamp with each change, and a copy
/// keeps the stamp. No two tables with different contents have the same one, whichever thread has made them.
class change_stamp {
public:
  void renew() noexcept { number_ = next_number(); }

  friend bool operator==(const change_stamp&, const change_stamp&) = default;

private:
  static std::uint64_t next_number() noexcept {
    static constinit std::atomic<std::uint64_t> last{0};
    return last.fetch_add(1, std::memory_order_relaxed);
  }

  std::uint64_t number_ = next_number();
};

} // namespace cafnode::base
