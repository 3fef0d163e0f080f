#pragma once

#include "runtime/base/numeric.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <vector>

namespace cafnode::orders {

/// New terms that an order got.
struct order_edit {
  std::int64_t at_ms = 0; // by the exchange's clock
  base::numeric amount;   // in all, fills included
  base::numeric price;
  base::numeric trigger_price{}; // of a stop that waits
  std::size_t attempts = 0;      // that the order had by then
};

/// The last edits of one order.
struct recent_edits {
  std::uint64_t count = 0;      // of all its edits
  std::vector<order_edit> last; // oldest first
};

/// The last edits of the orders of a ledger that were edited last. It is not part of a snapshot. Pure.
class edit_history {
public:
  static constexpr std::size_t edits_max = 5;
  static constexpr std::size_t orders_max = 256;

  void add(std::uint64_t intent, order_edit edit) {
    auto& [of, turn] = orders_[intent];
    turn = ++turns_;
    ++of.count;
    if (of.last.size() == edits_max)
      of.last.erase(of.last.begin());
    of.last.push_back(edit);
    if (orders_.size() > orders_max)
      orders_.erase(std::ranges::min_element(orders_, {}, [](const auto& each) { return each.second.second; }));
  }

  [[nodiscard]] recent_edits of(std::uint64_t intent) const {
    const auto found = orders_.find(intent);
    return found == orders_.end() ? recent_edits{} : found->second.first;
  }

private:
  std::map<std::uint64_t, std::pair<recent_edits, std::uint64_t>> orders_; // with the turn of the last edit
  std::uint64_t turns_ = 0;
};

} // namespace cafnode::orders
