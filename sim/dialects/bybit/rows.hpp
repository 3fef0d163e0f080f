#pragma once

#include "sim/dialects/common/api_status.hpp"
#include "sim/dialects/common/candles.hpp"
#include "sim/dialects/common/holdings.hpp"
#include "sim/dialects/common/market_view.hpp"
#include "sim/engine/order.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::sim::bybit {

enum class category : std::uint8_t { linear, inverse, spot };

[[nodiscard]] constexpr std::string_view name_of(category of) {
  return of == category::linear ? "linear" : of == category::inverse ? "inverse" : "spot";
}

[[nodiscard]] constexpr std::optional<category> category_named(std::string_view name) {
  for (const category each : {category::linear, category::inverse, category::spot})
    if (name_of(each) == name)
      return each;
  return std::nullopt;
}

/// One listed symbol. Quantities are in USD for inverse contracts, else in the base coin.
struct symbol_row {
  category group = category::linear;
  std::string symbol{};
  std::string base{};
  std::string quote{};
  std::string settle{};
  numeric tick{};
  numeric qty_step{}; // also the least quantity
  numeric qty_max{};
  numeric value_min{};    // of an order, in the quote coin
  std::size_t number = 0; // the engine's index
  bool buyer_pays_in_base = false;

  [[nodiscard]] const std::string& fee_coin(bool is_buy) const { return is_buy && buyer_pays_in_base ? base : settle; }
};

/// An order in Bybit's words. The views point to literals; the label holds only letters, digits, '-' and '_'.
struct order_row {
  const symbol_row* on = nullptr;
  std::string id{};
  std::string label{};
  bool is_buy = true;
  bool is_market = false;
  bool reduce_only = false;
  self_match on_self_match = self_match::usual;
  int position_idx = 0;
  std::string_view time_in_force = "GTC";
  std::string_view status = "New";
  std::string_view cancel_type = "UNKNOWN";
  std::string_view reject_reason = "EC_NoError";
  numeric price{};
  numeric qty{};
  numeric filled{};
  numeric filled_value{};
  numeric average{};
  numeric fee{};
  numeric profit{};
  std::int64_t created_ms = 0;
  std::int64_t updated_ms = 0;
  numeric trigger_price{};
  int trigger_direction = 0; // 1: it waits for a rise, 2: for a fall
  trigger_source trigger_by = trigger_source::last_price;
  bool closes_on_trigger = false;

  /// Also after it has fired.
  [[nodiscard]] bool is_stop() const { return trigger_direction != 0; }

  [[nodiscard]] bool is_waiting() const { return status == "Untriggered"; }

  [[nodiscard]] bool is_open() const {
    return status == "New" || status == "PartiallyFilled" || is_waiting() || status == "Triggered";
  }

  [[nodiscard]] numeric leaves() const { return is_open() ? qty - filled : numeric{}; }
};

/// A trade, or a funding payment, which looks like a fill of the whole position.
struct execution_row {
  order_row order{}; // as it was right after
  std::string id{};
  std::string_view type = "Trade";
  numeric price{};
  numeric qty{};
  numeric fee{};
  numeric fee_rate{};
  numeric profit{};
  numeric closed{};
  numeric mark{};
  bool is_maker = false;
  std::int64_t at_ms = 0;
  std::uint64_t seq = 0;
};

struct position_row {
  const symbol_row* on = nullptr;
  int position_idx = 0; // 0 in one-way mode; 1 and 2 are the long and the short side of hedge mode
  numeric size{};       // below zero when short
  numeric entry{};
  numeric mark{};
  numeric realized{};
  std::int64_t updated_ms = 0;
  std::uint64_t seq = 0;
  margin_figures margin{};
};

struct ticker_row {
  const symbol_row* on = nullptr;
  numeric last{};
  numeric mark{};
  numeric index{};
  numeric open{};
  numeric high{};
  numeric low{};
  numeric volume{};
  numeric turnover{};
  book_level bid{};
  book_level ask{};
  numeric funding_rate{};
  std::int64_t next_funding_ms = 0;
  numeric open_interest{};
};

/// A `retCode` with its `retMsg`.
using status = api_status;

inline constexpr period_names intervals{"1", "3", "5", "15", "30", "60", "120", "240", "360", "720", "D"};

} // namespace cafnode::sim::bybit
