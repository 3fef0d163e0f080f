#pragma once

#include "actors/orders/ledger.hpp"
#include "actors/risk/rule_book.hpp"

namespace cafnode::risk {

/// The orders that one change of the rules has cancelled, for `orders_cancelled` of its events.
class cancel_counts {
public:
  void add(const rule_book& rules, std::string_view pool, const orders::intent& one) {
    ++total_;
    ++by_lease_[one.origin.lease];
    if (const auto* row = restriction(rules, one.origin.key, pool, one.asked.instrument))
      ++by_position_[{row->scope, position_name(row->instrument, row->pool) + ":"}];
  }

  [[nodiscard]] std::size_t total() const noexcept { return total_; }

  /// The loss of a node has an event for each lease. A liquidation has one for each position, whose cause begins with
  /// that position's name. An order counts in one of them only.
  [[nodiscard]] std::size_t of(const rule_news& news) const {
    if (news.kind == happened::lease_ended)
      return by_lease_.contains(news.lease) ? by_lease_.at(news.lease) : 0;
    if (news.kind == happened::flatten_started || news.kind == happened::loss_limit_reached ||
        news.kind == happened::protection_restored)
      return 0; // the halt or the lease has them
    if (news.kind != happened::position_uncertain)
      return total_;
    for (const auto& [position, count] : by_position_)
      if (position.first == news.subject && news.cause.starts_with(position.second))
        return count;
    return 0;
  }

private:
  std::size_t total_ = 0;
  std::map<std::uint64_t, std::size_t> by_lease_;
  std::map<std::pair<std::string, std::string>, std::size_t> by_position_; // by scope and name
};

} // namespace cafnode::risk
