#pragma once

#include "actors/orders/intent.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::orders {

/// What is held of one instrument, and what open orders could add.
struct exposure {
  numeric position{}; // short is negative
  numeric buying{};
  numeric selling{};

  exposure& operator+=(const exposure& other) noexcept;

  /// The size of the position if every order on that side trades, counted in that side's direction.
  [[nodiscard]] numeric at_worst(venues::side side) const noexcept {
    return side == venues::side::buy ? position + buying : selling - position;
  }

  [[nodiscard]] bool is_empty() const noexcept { return position.is_zero() && buying.is_zero() && selling.is_zero(); }
};

using exposures = std::map<std::string, exposure, std::less<>>; // by instrument

/// What a snapshot has of an exposure_book. Open amounts are counted anew from the orders.
struct key_positions {
  std::vector<std::pair<std::pair<std::string, std::string>, numeric>> rows{}; // by key and instrument; none is zero
  base::unknown_fields unknown{};
};

/// The exposure of each strategy key in one ledger. The empty key has the open amounts of all orders, and no positions:
/// the ledger keeps those. Pure.
class exposure_book {
public:
  /// Adds what is open of the order, or takes it out before the order changes.
  void count(const intent& one, bool adds);
  void add_fill(const intent& one, const fill& what);
  void expire(std::string_view instrument);

  [[nodiscard]] exposure of(std::string_view key, std::string_view instrument) const;

  [[nodiscard]] const std::map<std::string, exposures, std::less<>>& by_key() const noexcept { return rows_; }

  [[nodiscard]] key_positions saved() const;
  void restore(const key_positions& saved);

private:
  std::map<std::string, exposures, std::less<>> rows_;
  base::unknown_fields unknown_; // of what was restored
};

} // namespace cafnode::orders
