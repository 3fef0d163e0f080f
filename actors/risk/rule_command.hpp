#pragma once

#include "actors/risk/key_line.hpp"
#include "actors/risk/market_values.hpp"
#include "actors/venues/order.hpp"
#include "runtime/base/numeric.hpp"
#include "runtime/base/secret.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace cafnode::risk {

/// A scope says whose orders a limit or a halt is for: "all", "pool:NAME" or "key:NAME". A node's own connection counts
/// as a pool.
inline constexpr std::string_view all_scope = "all";
inline constexpr std::string_view pool_prefix = "pool:";
inline constexpr std::string_view key_prefix = "key:";

[[nodiscard]] inline std::string pool_scope(std::string_view pool) {
  return std::string{pool_prefix}.append(pool);
}

[[nodiscard]] inline std::string key_scope(std::string_view key) {
  return std::string{key_prefix}.append(key);
}

/// "maker" of "key:maker"; empty for any other scope.
[[nodiscard]] constexpr std::string_view key_in(std::string_view scope) noexcept {
  return scope.starts_with(key_prefix) ? scope.substr(key_prefix.size()) : std::string_view{};
}

/// Why a position has changed without a fill. Append only.
enum class position_cause : std::uint8_t {
  liquidation,
  deleveraging,
  settlement,
  difference,     // that no trade of the account's own orders explains
  expiry,         // nothing is held any more, so nothing is uncertain
  set,            // by an operator
  trade,          // by others, which may have closed the position
  operator_close, // an operator's reduce-only order has closed what was held outside the pools
  taken_over,     // a flatten of the account has given a pool what was held outside, in order to close it
  unknown_word,   // the exchange has booked something that the nodes cannot count, so the profit is unknown too
};

/// Whether it only moves a holding from outside into a pool, and the account has traded nothing.
[[nodiscard]] constexpr bool is_transfer(position_cause cause) noexcept {
  return cause == position_cause::operator_close || cause == position_cause::taken_over;
}

/// Whose position is meant: that of a key in a pool, or that of the pool itself.
struct position_holder {
  std::string scope;
  std::string pool;

  friend bool operator==(const position_holder&, const position_holder&) = default;
};

/// A row of the position table.
struct held_size {
  std::string instrument;
  std::string pool;
  std::string key; // empty: the whole pool
  base::numeric size{};
};

/// A trade on an account that no order of these nodes has made.
struct foreign_trade {
  std::string instrument{};
  std::string id{};
  base::numeric change{}; // of the account's position
  base::numeric price{};
  std::int64_t at_ms = 0;
};

/// What a comparison has found that an account holds beside the fills of these nodes.
struct position_reading {
  std::string instrument{};
  base::numeric beside{};
  std::int64_t complete_ms = 0; // it includes all trades before this time
  std::int64_t at_ms = 0;       // and none after this one
  bool is_confirmed = false;    // by a second comparison, or by the list of trades
  bool has_ended = false;       // the instrument has
};

/// The login of one strategy.
struct strategy_key {
  std::string name;
  base::secret secret{};
  std::vector<std::string> pools{};        // empty: all; a key that trades gets the first ones that there are
  bool may_trade = true;                   // false: it only looks, at all orders of its pools
  std::int64_t lease_ms = 30'000;          // the longest lease; 0: its orders need none
  std::int64_t restore_within_ms = 30'000; // after a loss; later an order stays cancelled
  bool label_is_id = false;
  std::int64_t created_ms = 0;
  bool is_revoked = false;
  bool may_set_leverage = false;
  std::optional<base::numeric> flatten_slippage{}; // percent; with it, the key is flattened when its last lease ends
  std::optional<base::numeric> leverage_max{};     // that it may set
  bool has_implied_pools = false;                  // nobody has named its pools, so it follows one that is renamed
  bool is_exclusive = false;                       // one process holds it at a time; see key_line
  std::int64_t successor_within_ms = 10'000; // so long an exclusive key may be without a holder before it is flattened
};

/// What a limit counts.
struct limit_unit {
  std::string currency{}; // empty: the limit is a bare number, which has no unit yet
  /// A bare number counts the amounts of its first order, each of which was so much of the currency. Zero: the limit
  /// states its unit, and counts the currency itself.
  base::numeric contract{};

  [[nodiscard]] bool is_stated() const noexcept { return !currency.empty() && contract.is_zero(); }

  friend bool operator==(const limit_unit&, const limit_unit&) = default;
};

/// None: not set. An instrument's own limits override those for any instrument, field by field, and zero is no limit.
struct instrument_limits {
  std::optional<base::numeric> amount{};   // of one order
  std::optional<base::numeric> value{};    // of one order, in the quote currency
  std::optional<base::numeric> collar{};   // percent from the mark price
  std::optional<base::numeric> position{}; // long or short, if all open orders of one side trade
  limit_unit amount_unit{};
  limit_unit value_unit{};
  limit_unit position_unit{};
};

/// The most that a key or a pool may lose in a day of UTC. Beyond it the scope is reduce-only until it is resumed.
struct loss_limit {
  base::numeric amount{};
  std::string currency{};
  std::optional<base::numeric> flatten_slippage{}; // percent; with it, the scope is flattened instead
};

/// What a flatten has not closed.
struct position_left {
  std::string pool{};
  std::string instrument{};
  base::numeric size{};
  std::string why{};
};

/// What a protective stop was to close, and has not.
struct stop_rest {
  std::string stop{}; // its ID, or its label
  std::string pool{};
  std::string key{}; // empty: it has none
  std::string instrument{};
  venues::side side = venues::side::sell;
  base::numeric amount{};
  base::numeric kept{};       // of the position, which it leaves alone; only stored rests that lack a label have some
  std::int64_t opened_ms = 0; // when the position was: a later one is not this stop's
  std::string label{};        // the stop's first
  base::numeric traded{};     // of its request before this rest; see fill_sums::add_to_request
  std::string partner{};      // the ID of the other exit of its pair

  [[nodiscard]] std::string request() const { return label.empty() ? name() : label; }

  [[nodiscard]] std::string scope() const { return key.empty() ? pool_scope(pool) : key_scope(key); }

  /// An ID stands for one order of a pool.
  [[nodiscard]] std::string name() const { return stop + " in " + pool; }
};

enum class halt_mode : std::uint8_t { halted, reduce_only };

struct halt_rule {
  halt_mode mode = halt_mode::halted;
  bool keeps_orders = false; // else those that it would refuse are cancelled
  std::string reason{};
  std::int64_t at_ms = 0;
  bool is_local = false; // this node has taken it, and the log does not have it yet; never set in the log
  /// Tells one restore, recovery or noticed copy from the next; 0: the halt has no such cause. See halt_for_past.
  std::uint64_t past_mark = 0;
};

/// The version of the rules that a command's node had read when it was asked. If the command's scope has changed since,
/// the command cannot allow more than the rules do by then. None: it has no condition.
using read_version = std::optional<std::uint64_t>;

/// All that can change the rules. Alternatives are appended, never moved.
namespace command {

/// Changes the limits that it gives.
struct set_limits {
  std::string scope;
  std::string instrument{}; // empty: any
  instrument_limits limits{};
  std::optional<std::uint32_t> rate{}; // orders and edits per second, over all instruments; 0: no limit
  bool clears = false;                 // first drops the instrument's limits; without an instrument, all of the scope
  read_version read{};
  std::optional<loss_limit> loss{};               // an amount of zero lifts it
  std::optional<base::numeric> option_slippage{}; // percent; zero: the default
};

/// A revoked key's name can be used again. Its limits, halt and positions stay.
struct create_key {
  strategy_key key;
  set_limits limits{};
  read_version read{};
};

struct revoke_key {
  std::string name;
};

struct halt {
  std::string scope;
  halt_rule rule{};
  read_version read{};
  bool is_waived = false; // a person wants no halt for this past, so only its targets are suspended
};

struct resume {
  std::string scope;
  read_version read{};
};

/// The sending node times the lease of this session from now on, beside any other node that does.
struct hold_lease {
  std::string key;
  std::string session;
  std::int64_t timeout_ms = 0;
  bool may_create = true;
};

/// The sending node has not heard from the strategy in time. The lease ends with its last holder.
struct release_lease {
  std::uint64_t number = 0;
  std::string session{}; // nothing happens if the lease has been handed to another; empty: any
};

/// An account's position has changed without a fill of ours. Nobody knows whose share that was.
struct position_moved {
  std::string account{};
  std::string instrument{};
  position_cause cause = position_cause::difference;
  std::string id{}; // the same from every connection that reports it; empty for a difference
  base::numeric change{};
  std::int64_t since_ms = 0; // it came about between these times of the exchange's clock
  std::int64_t at_ms = 0;
  std::vector<std::string> pools{};       // that trade on the account
  std::vector<position_holder> holders{}; // trading_state adds those that hold the instrument now
  base::numeric price{};                  // of a liquidation or a deleveraging; zero: not known
  base::numeric fee{};
  std::string fee_currency{};
  /// The trade comes out of the rows of those who held what it has closed.
  bool changes_rows = false;
  base::numeric step{};          // of the instrument's amounts, to which shares are rounded; zero: not known
  std::vector<held_size> held{}; // from trading_state, and not stored
  std::string word{};            // of the exchange, for position_cause::unknown_word
};

/// What an account holds outside its pools has changed. Every node may report the same.
struct outside_changed {
  std::string account{};
  std::vector<std::string> pools{};    // that trade on the account
  bool is_shared = false;              // with another program, so no row is doubted
  std::vector<foreign_trade> trades{}; // oldest first
  std::vector<position_reading> readings{};
  std::vector<held_size> held{}; // from trading_state, and not stored
};

/// Refused while an order is open that is no waiting protective stop, or if a fill has come since its sender looked.
struct set_position {
  std::string scope;
  std::string pool{};
  std::string instrument{};
  base::numeric size{};
  base::numeric was{}; // as its sender saw it counted
  std::string by{};
  std::string reason{};
  std::int64_t at_ms = 0;
  read_version read{};
  base::numeric held{};                 // from trading_state, and not stored
  bool has_orders = false;              // likewise
  std::optional<base::numeric> price{}; // at which the difference is booked
  bool is_cost_void = false;            // an unknown word has changed the position; from trading_state, and not stored
};

/// Halts the scope, and has the sending node close its positions. It replaces a flatten of that scope which runs.
struct flatten {
  std::string scope;
  base::numeric slippage{}; // percent from the mark price
  std::string reason{};
  std::int64_t at_ms = 0;
  bool closes_account = false;                    // also what the accounts hold outside their pools
  std::optional<base::numeric> option_slippage{}; // none: as the scope's limits say
};

/// Has the sending node close that rest. Refused if it is known.
struct close_for_stop {
  stop_rest rest{};
  base::numeric slippage{}; // percent from the mark price
};

/// The sending node carries this flatten or this stop's rest out from now on, or has ended it.
struct flatten_progress {
  std::uint64_t number = 0;
  std::int64_t at_ms = 0;
  bool is_over = false;
  std::vector<position_left> left{};
  bool is_overdue = false;               // `left` raises the alert, and the work goes on
  std::vector<position_left> unpriced{}; // see flatten_rule
};

/// Refused if that is known already, or if the scope has another limit by now.
struct loss_reached {
  std::string scope;
  loss_limit limit{};
  base::numeric loss{};
  std::int64_t at_ms = 0;
  bool admits_exits = false; // the halt of its flatten is reduce-only
};

/// For a pool's profit_book; the rules do not change. It gives a price to what came or went without a fill, or it
/// books a funding payment.
struct book_profit {
  std::string pool;
  std::string instrument{};
  std::int64_t at_ms = 0;
  std::optional<base::numeric> mark{}; // none, and no funding: the instrument has ended, and its last price counts
  std::vector<std::pair<std::string, base::numeric>> funding{}; // received, by key; no key: by the whole pool
  std::string currency{};                                       // of that
  bool is_fee = false; // `funding` is what a liquidation has cost beside its trades
  std::string id{};    // of the payment; without one, it is known by its time alone
};

/// For a pool's profit_book too. The values replace those that it has of the same instruments and currencies.
struct book_values {
  std::string pool;
  market_values values{};
};

/// A pool has left the configuration, and another of its account takes over its positions and profits.
struct pool_replaced {
  std::string account{};
  std::string from{};
  std::string to{};
  std::int64_t at_ms = 0;
  std::vector<held_size> held{}; // from trading_state, and not stored
};

/// The keys that trade and have no pools get these.
struct bind_pools {
  std::vector<std::string> pools{};
};

/// The bare numbers among the limits that this order meets get its units.
struct bind_units {
  std::string key{}; // empty: the order has none
  std::string pool{};
  std::string instrument{};
  limit_unit amount_unit{};
  limit_unit value_unit{};
};

/// A copy of an exclusive key's strategy logs out, at all nodes. Its lease ends, unless a waiting copy takes it over.
struct leave_key {
  std::string key;
  std::string session;
  bool hands_over = false;
};

/// The session holds the exclusive key from now on. Refused if the key has had another holder since `last_holder`.
struct pass_key {
  std::string key;
  std::string session;
  std::uint64_t last_holder = 0;
};

/// Ends the lease that the orders of an exclusive key have, unless a node beside `nodes` holds it by now.
struct end_key_lease {
  std::string key;
  std::uint64_t last_holder = 0;
  std::vector<std::string> nodes{};
  std::string why{};
};

/// The host of this holder is to stop it cleanly, so that a better placed copy gets the key.
struct recall_holder {
  std::string key;
  std::uint64_t holder = 0;
  std::string why{};
};

/// No successor of `last_holder` has come in time, so the key is flattened.
struct desert_key {
  std::string key;
  std::uint64_t last_holder = 0;
};

/// Refused unless `lease` is the key's holder, or a lease of a key that is not exclusive.
struct save_value {
  std::string key;
  saved_value saved{};
};

struct clear_value {
  std::string key;
};

/// The runner at the sending node runs this copy of the key's program. Without a copy, the runner has gone.
struct offer_program {
  std::string key;
  std::string copy{};
  std::string version{};
};

/// A copy has exited at the sending node. More than `intensity` failures within `period_ms` halt the key.
struct end_program {
  std::string key;
  std::string copy{};
  program_exit exit{};
  bool was_asked = false; // to stop, so this is no failure
  bool is_clean = false;  // a waiting copy may take its orders over
  std::uint64_t intensity = 0;
  std::int64_t period_ms = 0;
};

using any = std::variant<set_limits, create_key, revoke_key, halt, resume, hold_lease, release_lease, position_moved,
                         set_position, flatten, flatten_progress, loss_reached, book_profit, book_values,
                         outside_changed, pool_replaced, close_for_stop, bind_pools, bind_units, leave_key, pass_key,
                         end_key_lease, recall_holder, desert_key, save_value, clear_value, offer_program, end_program>;

} // namespace command

} // namespace cafnode::risk
