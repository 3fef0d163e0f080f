#pragma once

#include "runtime/base/numeric.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::venues {

/// Prices above `above` are multiples of `tick`.
struct tick_step {
  base::numeric above;
  base::numeric tick;

  friend bool operator==(const tick_step&, const tick_step&) = default;
};

enum class instrument_state : std::uint8_t {
  open,
  paused, // halted, locked, in settlement: it may take orders again at any moment
  over,   // it will never take an order again
};

enum class option_kind : std::uint8_t { none, call, put };

/// What an exchange says of the orders that one of its instruments takes. A rule that it does not give is zero, and
/// nothing is checked by it.
struct instrument_rules {
  std::string name;
  std::string kind;             // in the exchange's word: "future", "option", ...
  std::string currency;         // under which its orders are filed; empty where nothing asks for one
  base::numeric tick;           // prices are multiples of it, up to the first of `steps`
  std::vector<tick_step> steps; // lowest first
  base::numeric amount_min;     // of an order, in its own unit (order_request::amount)
  base::numeric amount_step;    // amounts are multiples of it
  base::numeric contract;       // what one contract is worth, in the same unit
  std::int64_t expires_ms = 0;  // Unix time after which it takes no order; 0: never
  instrument_state state = instrument_state::open;
  bool is_spread = false;     // its price is a difference: it may be zero or below
  bool is_inverse = false;    // its amounts are in the quote currency
  base::numeric value_min{};  // of an order, in the quote currency
  base::numeric unit_size{};  // where amounts count contracts: the base coin in one (inverse: the quote currency)
  std::string unusable{};     // why no order can be placed, for a person; empty: one can
  base::numeric amount_max{}; // of a limit order
  base::numeric market_amount_max{}; // of a market order
  base::numeric price_min{};         // the lowest price of an order
  std::string base_currency{};       // empty: not told
  std::string quote_currency{};      // of its prices; likewise
  std::string settlement_currency{}; // of its profit, margin and funding; empty for a spot pair
  base::numeric strike{};            // of an option
  option_kind option = option_kind::none;

  /// Whether the exchange holds a reduce-only order to the position. Spot pairs and combinations have none.
  [[nodiscard]] bool enforces_reduce_only() const noexcept { return kind == "future" || kind == "option"; }

  friend bool operator==(const instrument_rules&, const instrument_rules&) = default;
};

} // namespace cafnode::venues
