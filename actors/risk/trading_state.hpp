#pragma once

#include "actors/risk/profit_rules.hpp"
#include "actors/risk/rule_book.hpp"

#include <functional>

namespace cafnode::orders {
class order_records;
class position_table;
struct told_fill;
} // namespace cafnode::orders

namespace cafnode::risk {

/// Carries out a command on the rules, the positions and the profits, so that they change together. A single node and
/// a cluster's log store these in their own ways, and both change them only through this. Pure.
class trading_state {
public:
  /// Null: there is no such pool.
  using profit_source = std::function<profit_book*(const std::string& pool)>;

  trading_state(rule_book& rules, orders::order_records& records, profit_source profits)
      : rules_{rules}, records_{records}, profits_{std::move(profits)} {}

  /// See rule_book::apply. The caller cancels the `forbidden_orders` if the result has news.
  rule_result apply(command::any what, const std::string& sender);

private:
  void add_holdings(command::any& what) const;
  void book_profits(const command::any& what, const rule_result& result);

  rule_book& rules_;
  orders::order_records& records_;
  profit_source profits_;
};

/// Gives the table the transfers of these rules.
void set_transfers(orders::position_table& positions, const rule_book& rules);

/// Books a fill that the table has already, for its pool and for its key. `key` may be empty.
void book_fill(profit_book& profits, const orders::position_table& positions, std::string_view pool,
               std::string_view key, const orders::told_fill& fill);

/// Those that are not zero.
[[nodiscard]] holder_sizes sizes_of(const orders::position_table& positions, std::string_view pool);

/// Names each rule that contradicts another, and each position that is not what its fills and transfers add up to.
[[nodiscard]] std::vector<std::string> verify(const rule_book& rules, const orders::order_records& records);

} // namespace cafnode::risk
