#pragma once

#include "runtime/base/numeric.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// The records that a node sends. Times are Unix milliseconds. A text that the node leaves out is empty.
namespace cafnode::strategy {

/// Exact to 18 places: number::whole(10), number::scaled(25, 3) for 0.025, or number::parse("0.025").
using number = base::numeric;

template<class Value>
using by_name = std::map<std::string, Value, std::less<>>;

enum class order_side : std::uint8_t { buy, sell };
enum class order_status : std::uint8_t { pending, open, filled, cancelled, rejected };
enum class market_channel : std::uint8_t { ticker, book, trades };

[[nodiscard]] std::string_view name_of(order_side side) noexcept;
[[nodiscard]] std::string_view name_of(order_status status) noexcept;
[[nodiscard]] std::string_view name_of(market_channel channel) noexcept;

/// One order for its whole life, however often it is placed again after a failure.
struct order {
  std::string id;
  std::string order_id;
  std::string key;
  std::string pool;
  std::string instrument;
  order_side side = order_side::buy;
  std::string type;
  std::string tif;
  bool post_only = false;
  bool reduce_only = false;
  std::string label;
  number amount;
  std::optional<number> price;
  number filled;
  std::optional<number> average_price;
  order_status status = order_status::pending;
  bool in_doubt = false;
  bool cancelling = false;
  std::string reason;
  std::string text;
  std::int64_t created_ms = 0;
  std::int64_t updated_ms = 0;

  /// Whether it can still fill.
  [[nodiscard]] bool is_open() const noexcept { return status <= order_status::open; }
};

struct fill {
  std::string trade_id;
  std::string id;
  std::string order_id;
  std::string key;
  std::string pool; // empty from a node of an older version
  std::string instrument;
  order_side side = order_side::buy;
  number price;
  number amount;
  number fee;
  std::string fee_currency;
  bool maker = false;
  number position; // the key's in the pool and instrument, after this fill
  std::int64_t at_ms = 0;
};

/// The first event. A later one replaces events that are no longer kept.
struct snapshot {
  std::vector<order> orders;
  by_name<number> positions;
};

/// The strategy was silent for too long, and its orders are cancelled. The next renewal starts a new lease.
struct lease_ended {};

/// The strictest halt that the key's orders meet in a pool.
struct halt {
  std::string pool;
  std::string mode; // halted, reduce_only, or none when it is lifted
  std::string scope;
  std::string reason;
  std::optional<std::int64_t> at_ms;

  bool operator==(const halt&) const = default;
};

/// `healthy` of the pool's `total` connections can send orders.
struct pool_state {
  std::string pool;
  std::string state;
  bool can_trade = false;
  std::int64_t healthy = 0;
  std::int64_t total = 0;
  std::string home; // the node that sends a direct pool's orders

  bool operator==(const pool_state&) const = default;
};

/// How many requests could be sent at once. The account's other strategies spend from it too.
struct budget {
  std::string pool;
  std::int64_t orders_left = 0;
  std::int64_t edits_left = 0;
  std::optional<std::int64_t> rate_left; // by the rate limits of the key and the pool
  bool complete = false;                 // false: a node's quota is unknown, and left out
};

/// A position has changed, or come into doubt, by something else than a fill.
struct position_changed {
  std::string key;
  std::string pool;
  std::string instrument;
  number size; // the key's, as it is counted now
  bool certain = false;
  bool reduce_only = false;
  std::string scope; // key or pool: whose position it is about
  std::string cause;
  std::optional<number> change;
  std::int64_t at_ms = 0;
};

struct ticker {
  std::string exchange;
  std::string instrument;
  std::int64_t at_ms = 0;
  std::optional<number> bid;
  std::optional<number> bid_amount;
  std::optional<number> ask;
  std::optional<number> ask_amount;
  std::optional<number> last;
  std::optional<number> mark;
  std::optional<number> index;
  std::optional<std::int64_t> received_ms; // at the node
  std::optional<std::int64_t> mark_at_ms;
};

struct level {
  number price;
  number amount;
};

/// The whole book, the best levels first.
struct book {
  std::string exchange;
  std::string instrument;
  std::int64_t at_ms = 0;
  std::vector<level> bids;
  std::vector<level> asks;
  std::optional<std::int64_t> received_ms; // at the node
};

struct trade {
  order_side side = order_side::buy;
  base::numeric price;
  base::numeric amount;
  std::uint64_t number = 0;
  std::int64_t at_ms = 0;
};

struct trade_list {
  std::string exchange;
  std::string instrument;
  std::vector<trade> trades;
  std::uint64_t missed = 0;                // trades that were left out before these, because the reader was slow
  std::optional<std::int64_t> received_ms; // of the latest, at the node
  std::int64_t at_ms = 0;                  // of the latest, at the exchange
};

/// The channel's last data no longer holds. Its next message is fresh.
struct stale {
  market_channel channel = market_channel::ticker;
  std::string exchange;
  std::string instrument;
  std::string reason;
  std::string text;
};

/// Later versions add kinds, so ignore those that you do not know.
using event = std::variant<order, fill, snapshot, lease_ended, halt, pool_state, budget, position_changed, ticker, book,
                           trade_list, stale>;

struct account_balance {
  std::string currency;
  number balance;
  number equity;
  number available;
};

struct tick_step {
  number above;
  number tick;
};

struct instrument_rules {
  std::string name;
  std::string kind;
  std::string currency;
  std::string state;
  bool inverse = false;
  std::optional<number> tick;
  std::vector<tick_step> tick_steps;
  std::optional<number> amount_min;
  std::optional<number> amount_step;
  std::optional<std::int64_t> expires_ms;
  std::optional<number> value_min; // of an order, in the quote currency
  std::optional<number> unit_size; // where amounts count contracts: the base coin in one; inverse: the quote currency

  /// To a valid price, away from the market: down for a buy, up for a sell.
  [[nodiscard]] number round_price(number price, order_side side) const noexcept;
  /// The smallest order that is taken at this price.
  [[nodiscard]] number least_amount(number price) const noexcept;
};

} // namespace cafnode::strategy
