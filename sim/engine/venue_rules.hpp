#pragma once

#include "sim/engine/instrument.hpp"
#include "sim/engine/order.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace cafnode::sim {

/// What has a counter of its own for order ids and trade ids.
enum class id_scope : std::uint8_t {
  exchange,
  currency,  // of settlement
  instrument // so two instruments have the same order ids
};

/// When an account may use a label again; otherwise the order is refused with `duplicate_label`.
enum class label_reuse : std::uint8_t {
  always,
  once_closed,
  once_forgotten // closed for `order_retention`, or dropped by `order_store::forget_closed`
};

/// What becomes of a market order while the book lies beyond the price band.
enum class band_rule : std::uint8_t { cancels, refuses, rests };

/// What a dialect tells the engine about its exchange.
struct venue_rules {
  /// Makes an id of a counter that starts at 1.
  using id_format = std::function<std::string(const instrument&, std::uint64_t)>;

  /// Names must be unique; where two share a symbol, set `instrument::symbol` and `instrument::category`. The market
  /// follows BTC for an `index` that starts with "btc", and ETH for any other.
  std::vector<instrument> instruments;
  id_scope ids = id_scope::exchange;
  id_format order_id{}; // empty: the number
  id_format trade_id{};
  std::function<std::string(const instrument&, const order&, std::uint64_t)> trigger_id{}; // empty: as `order_id`
  /// What is listed when an instrument with `is_replaced` is delivered at that time. Its name must be new.
  std::function<instrument(const instrument& as_listed, std::int64_t now_ms)> successor{};
  label_reuse labels = label_reuse::always;
  bool stops_keep_id = false;              // the order that a stop makes has the id of the stop
  bool edits_lose_place = false;           // also an edit to less at the same price
  bool cuts_reducing_edits = false;        // an edit raises a reduce-only order to the position at most
  bool cancels_crossing_post_only = false; // takes such an order and cancels it; false: refuses it, or moves its price
  bool delivers = false;                   // its dialect shows that an instrument has expired
  band_rule at_band = band_rule::cancels;
  bool counts_open_reducing = false; // refuses a reduce-only order if open ones and it exceed the position
};

} // namespace cafnode::sim
