#pragma once

#include "sim/engine/number.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::sim {

enum class instrument_kind : std::uint8_t { future, option, spot, future_combo };

/// How money follows from price and amount.
enum class pay_style : std::uint8_t {
  inverse, // amount in USD, profit in coin: amount * (1/entry - 1/exit)
  linear,  // amount in base coin, profit in the settlement currency: amount * (exit - entry)
  spot,    // coins change hands
};

/// Above this price the tick is another.
struct tick_step {
  numeric above;
  numeric tick;
};

/// One side of a future spread.
struct spread_leg {
  std::string instrument;
  bool is_bought = false; // by who buys the spread
};

/// One instrument. Amounts are USD for inverse futures, else base coin.
struct instrument {
  std::string name;
  std::string symbol;   // in the audit log, where two instruments share one; empty: the name
  std::string category; // tells those two apart there

  std::int64_t id = 0;
  instrument_kind kind = instrument_kind::future;
  pay_style style = pay_style::linear;
  std::string base;
  std::string quote;
  std::string counter;
  std::string settlement; // the currency it is listed under, and that fees are taken in
  std::string period;     // perpetual, month, ...; empty for spot
  std::string index;      // "btc", "pepe", or that of ether
  numeric tick;
  std::vector<tick_step> tick_steps;
  numeric contract;
  numeric multiplier = whole(1); // of a future whose amounts are contracts: the USD or base coin in one
  numeric min_amount;
  numeric amount_step;       // amounts are multiples of it
  numeric max_amount;        // of one order
  numeric max_market_amount; // zero: the venue has no limit of its own for market orders
  numeric maker_fee;
  numeric taker_fee;
  bool buyer_pays_in_base = false;                  // on spot: the fee of a buy is taken from the coins that it brings
  int leverage = 1;                                 // of an account that has set none
  numeric maintenance_rate = numeric::scaled(4, 3); // of a future: the share of its value that must stay covered
  bool has_makers = true;                           // false: only accounts quote it, so that thousands cost little
  bool is_replaced = false;                         // at its delivery, `venue_rules::successor` is listed
  std::int64_t created_ms = 0;
  std::int64_t expires_ms = 0;
  numeric strike;               // options
  bool call = false;            // options
  std::int64_t basis_ppm = 0;   // of a future over its index
  std::vector<spread_leg> legs; // of a spread, whose price is the bought leg's less the sold leg's

  [[nodiscard]] const std::string& shown_name() const { return symbol.empty() ? name : symbol; }

  [[nodiscard]] numeric tick_at(numeric price) const;

  /// What trades is the difference of two prices: it may be zero or below.
  [[nodiscard]] bool is_spread() const { return kind == instrument_kind::future_combo; }

  [[nodiscard]] numeric contracts_of(numeric amount) const { return divide(amount, contract); }

  /// To so many lots. With 0, and on spot, a market order may be as large as any other.
  void limit_market_orders(std::int64_t lots) {
    const bool is_limited = lots != 0 && kind != instrument_kind::spot;
    max_market_amount = is_limited ? numeric::from_units(amount_step.units() * lots) : max_amount;
  }
};

[[nodiscard]] std::string_view name_of(instrument_kind kind);
[[nodiscard]] std::string_view name_of(pay_style style);

/// The base coin of an instrument that the setting `extra_instruments` adds. Its price is that of ether.
[[nodiscard]] inline std::string extra_coin(std::int64_t number) {
  return "COIN" + std::to_string(number + 1);
}

[[nodiscard]] inline bool is_extra_coin(std::string_view base) {
  return base.starts_with("COIN");
}

/// The `index` of an instrument with this base coin.
[[nodiscard]] inline std::string index_of_coin(std::string_view base) {
  return base == "BTC" ? "btc" : base == "PEPE" ? "pepe" : "eth";
}

} // namespace cafnode::sim
