#pragma once

#include "sim/dialects/common/api_status.hpp"
#include "sim/dialects/common/candles.hpp"
#include "sim/engine/market_control.hpp"
#include "sim/engine/number.hpp"
#include "sim/engine/order.hpp"

#include <string>
#include <string_view>

namespace cafnode::sim::okx {

/// One listed instrument. Sizes are contracts, or the base coin on spot.
struct instrument_row {
  std::string_view type{}; // SWAP, FUTURES or SPOT
  std::string id{};
  std::int64_t code = 0; // instIdCode
  std::string base{};
  std::string quote{};
  numeric contract_value{}; // in the base coin, or in USD if it is inverse
  numeric tick{};
  numeric lot{};
  numeric size_min{};
  std::int64_t expires_ms = 0;
  std::size_t number = 0; // the engine's index
  bool buyer_pays_in_base = false;

  [[nodiscard]] const std::string& fee_coin(bool is_buy) const {
    return is_buy && buyer_pays_in_base ? base : settle();
  }

  [[nodiscard]] bool is_spot() const { return type == "SPOT"; }

  [[nodiscard]] bool is_inverse() const { return quote == "USD"; }

  [[nodiscard]] const std::string& settle() const { return is_inverse() ? base : quote; }

  [[nodiscard]] std::string family() const { return base + "-" + quote; }

  /// What `size` is worth in the quote currency, and in the one that it settles in.
  [[nodiscard]] numeric notional(numeric size, numeric price) const {
    return is_inverse() ? multiply(size, contract_value) : multiply(multiply(size, contract_value), price);
  }

  [[nodiscard]] numeric settled_value(numeric size, numeric price) const {
    return is_inverse() ? divide(notional(size, price), price) : notional(size, price);
  }
};

/// One fill of an order. A fee that is paid is negative.
struct fill_part {
  std::string trade_id{};
  numeric price{};
  numeric size{};
  numeric fee{};
  numeric fee_rate{};
  numeric profit{};
  numeric mark{};
  numeric index{};
  bool is_maker = false;
  std::int64_t at_ms = 0;
};

/// An order in OKX's words. The views point to literals.
struct order_row {
  const instrument_row* on = nullptr;
  std::string id{};
  std::string label{};
  std::string tag{};
  bool is_buy = true;
  bool reduce_only = false;
  self_match on_self_match = self_match::usual;
  int position_idx = 0; // 0 net, 1 long, 2 short
  std::string_view type = "limit";
  std::string_view mode = "cross";
  std::string_view state = "live";
  std::string_view category = "normal";
  std::string cancel_source{};
  numeric price{};
  numeric size{};
  numeric filled{};
  numeric average{};
  numeric fee{};
  numeric profit{};
  fill_part last{};
  std::int64_t created_ms = 0;
  std::int64_t updated_ms = 0;
  numeric leverage{};
  std::string algo_id{}; // these three of an order that an algo order made
  std::string algo_label{};
  std::string_view source{};

  [[nodiscard]] bool is_open() const { return state == "live" || state == "partially_filled"; }

  [[nodiscard]] bool has_price() const { return type != "market" && type != "optimal_limit_ioc"; }
};

[[nodiscard]] constexpr std::string_view price_type_of(trigger_source source) {
  return source == trigger_source::last_price ? "last" : source == trigger_source::mark_price ? "mark" : "index";
}

/// A stop, which OKX calls an algo order.
struct algo_row {
  const instrument_row* on = nullptr;
  std::string id{};
  std::string label{};
  order_row order{};      // what it will place; with an id once it has
  std::string_view leg{}; // sl or tp of a conditional order; empty for a trigger order
  std::string_view state = "live";
  numeric trigger_price{};
  trigger_source trigger_by = trigger_source::last_price;
  numeric placed_size{};
  int fail_code = 0;
  std::string request_id{}; // these two only in the news of an amend
  std::string_view amend_result{};

  [[nodiscard]] bool is_open() const { return state == "live"; }

  [[nodiscard]] std::string_view type() const { return leg.empty() ? "trigger" : "conditional"; }
};

/// One message of the orders channel.
struct order_update {
  order_row order{};
  bool has_fill = false; // `order.last` is news
  std::string request_id{};
  std::string_view amend_result{};
  api_status failure{};
};

/// The fill is `order.last`.
struct fill_row {
  order_row order{};
  std::uint64_t bill_id = 0;
  int sub_type = 0;
};

struct position_row {
  const instrument_row* on = nullptr;
  int position_idx = 0;
  numeric size{}; // below zero when short
  numeric entry{};
  numeric profit{};
  numeric fee{};
  numeric funding{};
  std::string_view mode = "cross";
  std::string trade_id{};
  std::int64_t created_ms = 0;
  std::int64_t updated_ms = 0;
  margin_figures margin{};
};

/// The long ones without `utc` open by Hong Kong time, and are not simulated.
inline constexpr period_names bar_names{"1m", "3m", "5m", "15m", "30m", "1H", "2H", "4H", "6Hutc", "12Hutc", "1Dutc"};

} // namespace cafnode::sim::okx
