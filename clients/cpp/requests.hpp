#pragma once

#include "clients/cpp/records.hpp"

namespace cafnode::strategy {

enum class time_in_force : std::uint8_t { good_til_cancelled, good_til_day, fill_or_kill, immediate_or_cancel };

/// What becomes of an order that its exchange has cancelled with a lost connection.
enum class loss_policy : std::uint8_t { restore, leave, cancel };

/// A stop-loss fires when the price moves against the position that it would close, a take-profit when it moves for it.
enum class trigger_kind : std::uint8_t { stop_loss, take_profit };
enum class trigger_source : std::uint8_t { mark, last };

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

  /// A stop-loss at market. For a stop with a limit, give a limit order a `trigger_price`.
  [[nodiscard]] static new_order stop(std::string instrument, order_side side, number amount, number trigger_price) {
    auto made = market(std::move(instrument), side, amount);
    made.trigger_price = trigger_price;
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
  std::optional<number> trigger_price;   // makes it a stop
  trigger_kind trigger = trigger_kind::stop_loss;
  trigger_source trigger_by = trigger_source::mark;
  /// The stop is reduce-only, and outlives the lease, the client, a halt and a plain `cancel_all`.
  bool protective = false;
  /// The ID of an open reduce-only order. When one of the two is filled, the other is cancelled.
  std::string pair_with;
};

/// Two protective market stops. `side` is theirs: a sell closes a long position.
struct new_exits {
  new_exits(std::string in_instrument, order_side on_side, number of_amount, number stop_loss_at, number take_profit_at)
      : instrument{std::move(in_instrument)},
        side{on_side},
        amount{of_amount},
        stop_loss{stop_loss_at},
        take_profit{take_profit_at} {}

  std::string instrument;
  order_side side;
  number amount;
  number stop_loss; // both are trigger prices
  number take_profit;
  /// The orders get it with "-sl" and "-tp", so the same ID again is the same pair. Empty: a random one.
  std::string id;
  trigger_source trigger_by = trigger_source::mark;
  std::string label;
  std::string pool; // empty: the key's first
};

enum class protective_stops : std::uint8_t { keep, cancel };

struct subscription {
  subscription(market_channel to_channel, std::string of_instrument)
      : channel{to_channel}, instrument{std::move(of_instrument)} {}

  market_channel channel;
  std::string instrument;
  std::string exchange; // empty: that of the key's first pool
  std::optional<int> depth;
  std::optional<int> interval_ms;
  std::string period; // of candles; empty: 1m, and all periods for `unsubscribe`
};

struct candle_request {
  candle_request(std::string of_instrument, std::string of_period)
      : instrument{std::move(of_instrument)}, period{std::move(of_period)} {}

  std::string instrument;
  std::string period;                   // 1m, 5m, 15m, 30m, 1h or 1d
  std::string exchange;                 // empty: that of the key's first pool
  std::optional<int> count;             // none: 100
  std::optional<std::int64_t> until_ms; // no candle starts later
};

} // namespace cafnode::strategy
