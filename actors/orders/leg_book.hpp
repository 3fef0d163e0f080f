#pragma once

#include "actors/orders/command.hpp"
#include "actors/orders/fill_sums.hpp"

#include <cstdint>
#include <deque>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace cafnode::orders {

struct stored_legs;

/// The latest leg trades of a ledger's combination orders, so that each is counted once. Pure.
class leg_book {
public:
  /// Trades that are remembered. One that is no younger than a forgotten one is taken for counted.
  static constexpr std::size_t trades_max = 2'000;

  struct trade {
    std::string trade_id;
    std::string order_id;
    std::string label;
    std::string combination_trade_id;
    numeric fee;
    std::string fee_currency;
    std::int64_t at_ms = 0;
  };

  /// False: it was counted before, or its amount or side cannot be read.
  bool add(const command::leg_traded& what);

  [[nodiscard]] bool has(const venues::fill_report& leg) const;

  /// Adds the fees of this trade's legs to it, as far as they have arrived and are of one currency.
  void add_fees(venues::fill_report& combination) const;

  /// Whether no leg was ever added.
  [[nodiscard]] bool is_empty() const noexcept { return trades_.empty(); }

  template<class Archive>
  friend void fields(Archive& all, stored_legs& of);
  template<class Archive>
  friend void old_fields(Archive& all, stored_legs& of);

private:
  void index_trades();

  std::deque<trade> trades_;                          // as they arrived
  std::set<std::pair<std::string, std::string>> ids_; // of these and their orders
  std::int64_t forgotten_until_ms_ = -1;
};

/// One item of a snapshot.
struct stored_legs {
  leg_book legs;
  position_sizes sums;
};

} // namespace cafnode::orders
