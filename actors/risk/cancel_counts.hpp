#pragma once

#include "actors/orders/ledger.hpp"
#include "actors/risk/rule_book.hpp"

namespace cafnode::risk {

/// The orders that one change of the rules has cancelled, for `orders_cancelled` of its events.
class cancel_counts {
public:
  void add(const rule_book& rules, std::string_view pool, const orders::intent& one) {
    ++total_;
    if (const auto* row = restriction(rules, one.origin.key, pool, one.asked.instrument))
      ++by_position_[{row->scope, position_name(row->instrument, row->pool) + ":"}];
  }

  [[nodiscard]] std::size_t total() const noexcept { return total_; }

  /// A liquidation has an event for each position, whose cause begins with that position's name. An order counts in
  /// one of them only.
  [[nodiscard]] std::size_t of(const rule_news& news) const {
    if (news.kind != happened::position_uncertain)
      return total_;
    for (const auto& [position, count] : by_position_)
      if (position.first == news.subject && news.cause.starts_with(position.second))
        return count;
    return 0;
  }

private:
  std::size_t total_ = 0;
  std::map<std::pair<std::string, std::string>, std::size_t> by_position_; // by scope and name
};

} // namespace cafnode::risk
