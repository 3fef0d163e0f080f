#pragma once

#include "runtime/base/time.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::pool {

/// Times the orders of one pool from "unwanted" to "gone", as one node learns of both. Pure.
class cancel_times {
public:
  /// The upper edges of the histogram's buckets. One more bucket follows them.
  static constexpr std::array<std::int64_t, 12> edges_ms{50,    100,    250,    500,    1'000,   2'500,
                                                         5'000, 10'000, 20'000, 60'000, 120'000, 300'000};

  /// An order that is unwanted, and not known to be gone.
  struct waiting_order {
    std::string connection;
    std::uint64_t intent = 0;
    base::duration bound{}; // as of now; the highest during its wait counts
  };

  struct overdue_order {
    waiting_order order;
    base::duration waited{};
  };

  /// An order has become unwanted, and may be gone before the next look.
  void begin(const std::string& connection, std::uint64_t intent, base::time_point now) {
    waits_.try_emplace({connection, intent}, wait{now});
  }

  /// `waiting` are all there are now: an order that is missing is gone. Returns an order that has passed its bound, if
  /// none had at the last look.
  std::optional<overdue_order> look(const std::vector<waiting_order>& waiting, base::time_point now);

  /// How many of the waiting orders have passed their bound.
  [[nodiscard]] std::size_t overdue() const noexcept { return overdue_; }

  /// Of the orders that are gone, by bucket.
  [[nodiscard]] const auto& counts() const noexcept { return counts_; }

  [[nodiscard]] base::duration sum() const noexcept { return sum_; }

private:
  struct wait {
    base::time_point since{};
    base::duration bound{};
  };

  std::map<std::pair<std::string, std::uint64_t>, wait> waits_; // bounded by the live orders
  std::array<std::uint64_t, edges_ms.size() + 1> counts_{};
  base::duration sum_{};
  std::size_t overdue_ = 0;
};

} // namespace cafnode::pool
