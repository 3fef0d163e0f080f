#pragma once

#include "runtime/base/time.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace cafnode::pool {

/// Times the orders of one pool from "unwanted" to "gone", as one node learns of both. Pure.
class cancel_times {
public:
  /// The upper edges of the histogram's buckets. One more bucket follows them.
  static constexpr std::array<std::int64_t, 12> edges_ms{50,    100,    250,    500,    1'000,   2'500,
                                                         5'000, 10'000, 20'000, 60'000, 120'000, 300'000};

  using order_key = std::pair<std::string, std::uint64_t>; // connection and intent

  struct overdue_order {
    order_key order;
    base::duration bound{};
    base::duration waited{};
  };

  /// An order has become unwanted. Of several calls, the first gives its time, and the longest `grace` is added to its
  /// bound.
  void begin(const order_key& order, base::time_point now, base::duration grace = {});
  /// It is gone. Nothing happens if it was not waiting.
  void end(const order_key& order, base::time_point now);

  [[nodiscard]] bool is_empty() const noexcept { return waits_.empty(); }

  /// `bound` is the pool's as of now; the highest during an order's wait counts. Returns an order that has passed it,
  /// if none had at the last look.
  std::optional<overdue_order> look(base::duration bound, base::time_point now);

  /// How many of the waiting orders have passed their bound.
  [[nodiscard]] std::size_t overdue() const noexcept { return overdue_; }

  /// Of the orders that are gone, by bucket.
  [[nodiscard]] const auto& counts() const noexcept { return counts_; }

  [[nodiscard]] base::duration sum() const noexcept { return sum_; }

private:
  struct wait {
    base::time_point since{};
    base::duration grace{};
  };

  std::map<order_key, wait> waits_; // bounded by the live orders
  std::set<std::pair<base::time_point, order_key>> by_age_;
  /// When each bound was last seen that no later one has reached. So they fall.
  std::map<base::time_point, base::duration> bounds_;
  std::array<std::uint64_t, edges_ms.size() + 1> counts_{};
  base::duration sum_{};
  std::size_t overdue_ = 0;
};

} // namespace cafnode::pool
