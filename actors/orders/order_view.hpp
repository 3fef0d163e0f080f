#pragma once

#include "actors/orders/intent.hpp"
#include "actors/orders/label.hpp"

#include <string>

namespace cafnode::orders {

enum class order_status : std::uint8_t {
  pending, // the exchange has not confirmed it yet
  open,    // also while it is in doubt, or waits to be placed again
  filled,
  cancelled,
  rejected, // it never rested or traded
};

/// How far its connection had come when an order was as shown: of two views, the one with the higher version is newer.
struct order_version {
  std::uint64_t epoch = 0; // of the connection's ownership; 0: it has no version
  std::uint64_t record = 0;
};

/// A strategy's order as the strategy sees it: one order, however often it was placed.
struct order_view {
  std::string order_id; // the same for its whole life, and the start of each label at the exchange
  std::string id;       // the strategy's own, without its key
  std::string key;
  std::string label;
  std::string connection;
  order_terms terms; // with the amount, the price and the trigger of now
  numeric filled;
  numeric average_price;
  order_status status = order_status::pending;
  bool is_in_doubt = false;   // or lost, and not placed again yet
  bool is_cancelling = false; // its cancel is durable and not confirmed yet
  bool is_edited = false;
  std::string reason; // one word, if it is cancelled or rejected
  std::string text;   // a sentence on that; may be empty
  std::int64_t created_ms = 0;
  std::int64_t updated_ms = 0; // never falls
  order_version version{};
  bool has_fired = false; // of a stop
  std::string partner{};  // the other one of a pair of exits, as `id`

  [[nodiscard]] bool is_over() const noexcept { return status > order_status::open; }
};

[[nodiscard]] order_view view_of(const intent& one, const label_shape& labels, std::string_view connection);

[[nodiscard]] std::string_view to_string(order_status status) noexcept;

} // namespace cafnode::orders
