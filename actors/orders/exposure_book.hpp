#pragma once

#include "actors/orders/intent.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <string_view>

namespace cafnode::orders {

/// The open amounts on one side, by what they do to a position. A reduce-only stop that waits is in none of them.
struct open_uses {
  numeric entries{};
  numeric immediate_exits{};
  numeric resting_exits{};

  open_uses& operator+=(const open_uses& other) noexcept;
  friend bool operator==(const open_uses&, const open_uses&) = default;
};

/// What is held of one instrument, and what open orders could add.
struct exposure {
  numeric position{}; // short is negative
  numeric buying{};
  numeric selling{};
  numeric stops_buying{}; // the protective stops among those
  numeric stops_selling{};
  std::array<open_uses, 2> uses{}; // of buys, then of sells
  bool is_uncertain = false;       // a part of `position` is only a guess

  [[nodiscard]] const open_uses& uses_of(venues::side side) const noexcept {
    return uses[side == venues::side::buy ? 0 : 1];
  }

  exposure& operator+=(const exposure& other) noexcept;

  /// The size of the position if every order on that side trades, counted in that side's direction.
  [[nodiscard]] numeric at_worst(venues::side side) const noexcept {
    return side == venues::side::buy ? position + buying : selling - position;
  }

  /// What of the protective stops on that side has no position to close, as the second one of a pair.
  [[nodiscard]] numeric idle_exits(venues::side side) const noexcept {
    const auto beyond = side == venues::side::buy ? stops_buying - std::max(numeric{}, -position)
                                                  : stops_selling - std::max(numeric{}, position);
    return std::max(numeric{}, beyond);
  }

  [[nodiscard]] bool is_empty() const noexcept { return position.is_zero() && buying.is_zero() && selling.is_zero(); }
};

using exposures = std::map<std::string, exposure, std::less<>>; // by instrument

/// What one order adds to the rows of its instrument.
struct open_share {
  numeric amount{};
  numeric open_uses::*use = nullptr; // null: it is a stop that waits
  venues::side side{};
  bool is_protective = false;

  explicit open_share(const intent& order);
  friend bool operator==(const open_share&, const open_share&) = default;
};

/// The open amounts of each strategy key in one ledger; its rows have no position. The empty key has those of all
/// orders. Pure.
class exposure_book {
public:
  /// Adds that share to the rows of the order's key and instrument, or takes it out.
  void count(const intent& order, const open_share& share, bool adds);

  [[nodiscard]] exposure of(std::string_view key, std::string_view instrument) const;

  [[nodiscard]] const std::map<std::string, exposures, std::less<>>& by_key() const noexcept { return rows_; }

private:
  std::map<std::string, exposures, std::less<>> rows_;
};

} // namespace cafnode::orders
