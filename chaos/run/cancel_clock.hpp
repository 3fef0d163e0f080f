#pragma once

#include "chaos/plan/fault_order.hpp"
#include "chaos/run/run_history.hpp"
#include "chaos/run/world.hpp"

namespace cafnode::chaos {

/// Holds a pool to the time from "unwanted" to "gone" that it states, under any faults. An order's clock runs while it
/// lives at the exchange, and a node that knows it as unwanted has a logged-in session that no fault keeps from its
/// answers.
class cancel_clock {
public:
  /// `where` has a pool, and outlives this.
  explicit cancel_clock(world& where) : world_{where} {}

  /// Call it often: each look counts for the time since the last.
  void look();

  /// A fault is about to strike.
  void expect(const fault_order& fault);

  /// Adds `cancel_late`, and counts the orders that were held to the bound.
  void record(run_history& into) const;

  /// In order; for the rules that know by themselves when an order became unwanted.
  [[nodiscard]] const std::vector<cancel_window>& windows() const noexcept { return windows_; }

private:
  /// A fault keeps cancels from their answers.
  struct silence {
    std::string node;       // empty: of all
    std::string connection; // likewise
    std::int64_t until_us = 0;
  };

  struct unwanted_order {
    std::vector<std::pair<std::int64_t, std::int64_t>> runs{}; // from and to: its clock ran
    std::int64_t bound_us = 0;                                 // the highest that was stated meanwhile
  };

  [[nodiscard]] bool can_cancel(computer& node) const;
  [[nodiscard]] bool is_silenced(const std::string& node, const std::string& connection) const;

  world& world_;
  std::int64_t looked_us_ = 0;
  std::vector<silence> silences_;
  std::map<std::string, unwanted_order, std::less<>> orders_; // by the start of their labels
  std::vector<cancel_window> windows_;
};

} // namespace cafnode::chaos
