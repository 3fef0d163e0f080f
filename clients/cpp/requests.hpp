#pragma once

#include "clients/cpp/records.hpp"

/// These have constructors because g++ 12 destroys an aggregate twice if it is made within a co_await expression.
namespace cafnode::strategy {

enum class time_in_force : std::uint8_t { good_til_cancelled, good_til_day, fill_or_kill, immediate_or_cancel };

/// What becomes of an order that its exchange has cancelled with a lost connection.
enum class loss_policy : std::uint8_t { restore, leave, cancel };

struct new_order {
  /// A limit order.
  new_order(std::string in_instrument, order_side on_side, number of_amount, number at_price)
      : instrument{std::move(in_instrument)}, side{on_side}, amount{of_amount}, price{at_price} {}

  [[nodiscard]] static new_order market(std::string instrument, order_side side, number amount) {
    new_order made{std::move(instrument), side, amount, {}};
    made.price.reset();
    made.is_market = true;
    return made;
  }

  std::string instrument;
  order_side side;
  number amount;
  std::optional<number> price;
  bool is_market = false;
  /// The same ID again is the same order. Empty: a random one.
  std::string id;
  /// Vouches that no client has ever sent this ID. Such an order, like one without an ID, does not wait while a direct
  /// pool looks for the orders of a lost home.
  bool is_new = false;
  std::optional<time_in_force> tif;
  bool post_only = false;
  bool reduce_only = false;
  std::string label;
  std::optional<loss_policy> after_loss; // none: as the pool is configured
  std::string pool;                      // empty: the key's first
};

struct subscription {
  subscription(market_channel to_channel, std::string of_instrument)
      : channel{to_channel}, instrument{std::move(of_instrument)} {}

  market_channel channel;
  std::string instrument;
  std::string exchange; // empty: that of the key's first pool
  std::optional<int> depth;
  std::optional<int> interval_ms;
};

} // namespace cafnode::strategy
