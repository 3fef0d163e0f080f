#pragma once

#include "actors/risk/holdings.hpp"

namespace cafnode::risk {

/// The size in the base coin; none for options and combinations, and for an inverse contract without a price.
[[nodiscard]] std::optional<base::numeric> coins_of(const venues::instrument_rules& listed, base::numeric size,
                                                    base::numeric price);

/// Positions in one coin that offset each other are closed in slices, so that no side gets far ahead of the other. If
/// one side cannot be closed at all, the other keeps as much. Pure.
class leg_balance {
public:
  static constexpr std::int64_t slices = 5;

  /// Forgets the legs, and keeps the size of each coin's slice.
  void clear() { legs_.clear(); }

  /// `closing` is the part of `coins` for which orders are under way.
  void add(const std::string& coin, base::numeric coins, base::numeric closing, bool is_blocked);

  /// How many coins an order on that side may close now, after all legs were added; none: any amount.
  [[nodiscard]] std::optional<base::numeric> room(const std::string& coin, venues::side side);
  void take(const std::string& coin, venues::side side, base::numeric coins);

private:
  struct side_sum {
    base::numeric held{};
    base::numeric closing{};
    base::numeric blocked{};
  };

  side_sum& sum_of(const std::string& coin, venues::side closed_by) { return legs_[{coin, closed_by}]; }

  std::map<std::pair<std::string, venues::side>, side_sum> legs_;
  std::map<std::string, base::numeric> slice_; // by coin
};

} // namespace cafnode::risk
