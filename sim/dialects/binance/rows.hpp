#pragma once

#include "sim/dialects/common/candles.hpp"
#include "sim/engine/number.hpp"
#include "sim/engine/order.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::sim::binance {

/// One perpetual. Quantities are in the base coin.
struct symbol_row {
  std::string symbol{};
  std::string base{};
  std::string quote{};
  numeric tick{};
  numeric step{}; // also the least quantity
  numeric qty_max{};
  std::size_t number = 0; // the engine's index
};

/// The `positionSide` of each `position_idx`.
[[nodiscard]] constexpr std::string_view position_side(int position_idx) {
  return position_idx == 0 ? "BOTH" : position_idx == 1 ? "LONG" : "SHORT";
}

/// An order in Binance's words. The views point to literals; the label needs no escapes in JSON.
struct order_row {
  const symbol_row* on = nullptr;
  std::string id{}; // digits
  std::string label{};
  bool is_buy = true;
  bool reduce_only = false;
  self_match on_self_match = self_match::usual;
  int position_idx = 0;
  std::string_view type = "LIMIT";
  std::string_view time_in_force = "GTC";
  std::string_view status = "NEW";
  int expiry_reason = 0;
  numeric price{}; // zero for a market order
  numeric qty{};
  numeric filled{};
  numeric filled_value{};
  numeric average{};
  std::int64_t created_ms = 0;
  std::int64_t updated_ms = 0;
  std::optional<std::int64_t> modify_id{}; // of the edit that is being reported

  [[nodiscard]] bool is_open() const { return status == "NEW" || status == "PARTIALLY_FILLED"; }

  [[nodiscard]] std::string_view side_name() const { return is_buy ? "BUY" : "SELL"; }
};

/// A stop, which Binance calls an algo order.
struct algo_row {
  const symbol_row* on = nullptr;
  std::string id{};
  std::string label{};
  order_row order{}; // what it will place; with an id and its fills once it has
  std::string_view type = "STOP_MARKET";
  std::string_view status = "NEW";
  std::string_view working_type = "CONTRACT_PRICE";
  numeric trigger_price{};
  std::string failure{};
  std::int64_t triggered_ms = 0;

  [[nodiscard]] bool is_open() const { return status == "NEW"; }
};

/// One execution.
struct trade_row {
  order_row order{}; // as it was right after
  std::string id = "0";
  numeric price{};
  numeric qty{};
  numeric fee{};
  numeric profit{};
  bool is_maker = false;
};

struct position_row {
  const symbol_row* on = nullptr;
  int position_idx = 0;
  numeric size{}; // below zero when short
  numeric entry{};
  numeric realized{};
  std::int64_t updated_ms = 0;
};

inline constexpr period_names intervals{"1m", "3m", "5m", "15m", "30m", "1h", "2h", "4h", "6h", "12h", "1d"};

} // namespace cafnode::sim::binance
