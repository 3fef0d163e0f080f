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
enum class market_channel : std::uint8_t { ticker, book, trades, stats, candles };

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
  std::optional<number> trigger_price{}; // none: it is no stop
  std::string trigger{};                 // stop_loss or take_profit
  std::string trigger_by{};              // mark or last
  bool protective = false;
  bool fired = false;
  std::string pair_with{}; // the ID of the other exit

  /// Whether it can still fill.
  [[nodiscard]] bool is_open() const noexcept { return status <= order_status::open; }
};

/// When one of the two is filled, the other is cancelled.
struct exit_pair {
  order stop_loss;
  order take_profit;
};

struct fill {
  std::string trade_id;
  std::string id;
  std::string order_id;
  std::string key;
  std::string pool;
  std::string instrument;
  order_side side = order_side::buy;
  number price;
  number amount;
  number fee;
  std::string fee_currency;
  bool maker = false;
  number position; // the key's in the pool and instrument, after this fill
  std::int64_t at_ms = 0;
  std::string exchange{};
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
  std::string period{}; // of candles
};

/// What an exchange says of an instrument beyond its prices. None: it has no such figure.
struct market_stats {
  std::string exchange;
  std::string instrument;
  std::optional<number> funding_rate; // a fraction for each funding interval; if it is positive, longs pay
  std::optional<std::int64_t> next_funding_ms;
  std::optional<number> open_interest; // in the unit of an order's amount
  std::optional<number> mark_iv;       // of an option, in percent
  std::optional<number> bid_iv;
  std::optional<number> ask_iv;
  std::optional<number> underlying_price;
  std::optional<number> delta;
  std::optional<number> gamma;
  std::optional<number> vega;
  std::optional<number> theta;
  std::optional<number> rho;
  std::optional<std::int64_t> received_ms;           // of an event, at the node
  std::optional<std::int64_t> funding_interval_ms{}; // the time that `funding_rate` is for
};

struct candle {
  std::int64_t start_ms = 0;
  number open;
  number high;
  number low;
  number close;
  number volume; // in the base currency
};

/// The candles that have changed, the oldest first. A candle is final once a later one has come.
struct candle_list {
  std::string exchange;
  std::string instrument;
  std::string period;
  std::vector<candle> candles;
  std::optional<std::int64_t> received_ms; // at the node
};

struct account_balance {
  std::string currency;
  number balance;
  number equity;
  number available;
  std::optional<number> initial_margin{};     // in use by positions and orders
  std::optional<number> maintenance_margin{}; // liquidation begins when the equity falls below it
};

/// In one currency. None: the figure cannot be known.
struct profit_figures {
  std::optional<number> realised; // of what was closed, by average cost
  std::optional<number> open;     // of what is held, at the mark price
  std::optional<number> fees;     // paid
  std::optional<number> funding;  // received
  std::optional<number> net;      // realised + open - fees + funding
  std::optional<number> day;      // what `net` has gained since 00:00 UTC
};

/// The position of a key or a pool in one instrument.
struct holding {
  std::string key;
  std::string pool;
  std::string exchange;
  std::string account;
  std::string instrument;
  number size;                 // short is negative; 0 once it is closed
  std::string unit;            // of `size`: a coin, or "contracts"
  std::string coin;            // the base coin
  std::optional<number> coins; // `size` in the base coin
  std::optional<number> value; // in the currency of the sums
  std::optional<number> entry_price;
  std::optional<number> mark_price;
  std::optional<number> liquidation_price; // of the whole account's position
  number protected_size;                   // how much of it has a protective stop-loss at the exchange
  bool certain = false;
  bool cost_known = false;
  bool exact = false;
  std::string currency; // of `profit`
  profit_figures profit;
};

/// The most that may be lost in a day of UTC.
struct daily_loss_limit {
  number max_loss;
  std::string currency;
  std::optional<number> flatten_percent;
  bool reached = false;
};

/// A key or a pool.
struct holder {
  std::string name;
  std::vector<holding> positions;
  profit_figures profit; // in the currency of the sums
  std::optional<daily_loss_limit> loss_limit;
  std::optional<number> loss; // of the day, in the currency of the limit
};

/// Of a whole account, as the exchange states it.
struct exchange_position {
  std::string instrument;
  number size;
  std::optional<number> entry_price;
  std::optional<number> mark_price;
  std::optional<number> liquidation_price;
  std::optional<number> leverage;
  std::optional<number> open_profit; // in the settlement currency
};

/// An account at an exchange, which other keys may share.
struct exchange_account {
  std::string name;
  std::vector<std::string> pools;
  profit_figures profit;                // in the currency of the sums
  std::optional<std::int64_t> read_ms;  // when the exchange stated the rest
  std::string trouble;                  // why the latest reading has failed
  std::optional<account_balance> total; // where its currencies are margined together
  std::vector<account_balance> balances;
  std::vector<exchange_position> positions;
};

/// The net position in one coin over all exchanges.
struct coin_exposure {
  std::string coin;
  std::optional<number> size;
  std::optional<number> value; // in the currency of the sums
  bool certain = true;         // false: a position in it is uncertain
};

/// Positions, profit and margin: of the key, or of all that a read-only key sees.
struct account_summary {
  std::string currency; // of the sums
  std::int64_t day_start_ms = 0;
  profit_figures profit;
  std::vector<holder> keys;
  std::vector<holder> pools; // only for a read-only key
  std::vector<exchange_account> accounts;
  std::vector<coin_exposure> exposure;
  std::vector<std::string> missing; // the prices and costs that unknown figures lack
  bool loading = false;             // the node has only just asked an exchange for something
};

/// Later versions add kinds, so ignore those that you do not know.
using event = std::variant<order, fill, snapshot, lease_ended, halt, pool_state, budget, position_changed, ticker, book,
                           trade_list, stale, market_stats, candle_list, account_summary>;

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
  std::string base_currency{};
  std::string quote_currency{};
  std::string settlement_currency{};     // of its profit, margin and funding; empty for a spot pair
  std::optional<number> contract_size{}; // one contract, in the base currency; inverse: in the quote currency
  std::optional<number> strike{};
  std::string option_kind{}; // call or put

  /// To a valid price, away from the market: down for a buy, up for a sell.
  [[nodiscard]] number round_price(number price, order_side side) const noexcept;
  /// The smallest order that is taken at this price.
  [[nodiscard]] number least_amount(number price) const noexcept;
};

} // namespace cafnode::strategy
