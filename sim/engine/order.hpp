#pragma once

#include "runtime/base/time.hpp"
#include "sim/engine/instrument.hpp"
#include "sim/engine/number.hpp"
#include "sim/engine/refusal.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::sim {

/// What an order asks for when it would take another of its account. `usual`: as the exchange is set.
enum class self_match : std::uint8_t { usual, cancel_maker, cancel_taker, cancel_both };

enum class side : std::uint8_t { buy, sell };
enum class order_type : std::uint8_t { limit, market, market_limit, stop_limit, stop_market, take_limit, take_market };
enum class time_in_force : std::uint8_t { good_til_cancelled, good_til_day, fill_or_kill, immediate_or_cancel };
/// A stop waits as `untriggered`. It ends as `cancelled`, as `triggered`, or as `rejected` if its order is refused.
enum class order_state : std::uint8_t { open, filled, cancelled, untriggered, triggered, rejected };
enum class trigger_source : std::uint8_t { index_price, mark_price, last_price };

[[nodiscard]] constexpr side opposite(side of) {
  return of == side::buy ? side::sell : side::buy;
}

[[nodiscard]] std::string_view name_of(side value);
[[nodiscard]] std::string_view name_of(order_type value);
[[nodiscard]] std::string_view name_of(time_in_force value);
[[nodiscard]] std::string_view name_of(order_state value);
[[nodiscard]] std::string_view name_of(trigger_source value);

/// Whether orders of this type bring a price of their own.
[[nodiscard]] constexpr bool has_limit(order_type type) {
  return type == order_type::limit || type == order_type::stop_limit || type == order_type::take_limit;
}

[[nodiscard]] constexpr bool is_trigger(order_type type) {
  return type >= order_type::stop_limit;
}

[[nodiscard]] constexpr bool is_stop_loss(order_type type) {
  return type == order_type::stop_limit || type == order_type::stop_market;
}

[[nodiscard]] constexpr order_type stop_type(bool stops_loss, bool has_price) {
  if (stops_loss)
    return has_price ? order_type::stop_limit : order_type::stop_market;
  return has_price ? order_type::take_limit : order_type::take_market;
}

/// A buying stop-loss and a selling take-profit fire at or above their trigger; the other two at or below.
[[nodiscard]] constexpr bool is_reached(order_type type, side direction, numeric trigger_price, numeric price) {
  return is_stop_loss(type) == (direction == side::buy) ? price >= trigger_price : price <= trigger_price;
}

/// One order. Accounts' orders live in the order store for as long as they are remembered; the market's own (account
/// empty) live with the market flow.
struct order {
  std::uint64_t key = 0; // the order of creation, over all instruments
  std::string id;        // "74311538594", "ETH-584864807"
  std::string account;
  std::uint64_t connection = 0; // that created it; 0 for HTTP
  std::size_t on = 0;           // index of its instrument
  side direction = side::buy;
  order_type type = order_type::limit;
  time_in_force tif = time_in_force::good_til_cancelled;
  order_state state = order_state::open;
  numeric price;
  numeric amount;
  numeric filled;
  numeric cost{};   // of the fills, unrounded: what average_price comes from
  numeric reserved; // margin held for the open rest
  std::string label;
  cancel_reason cancelled_for = cancel_reason::none;
  std::string cancel_note; // of `by_exchange`
  std::string original_type;
  bool post_only = false;
  bool reject_post_only = false;
  bool reduce_only = false;
  bool mmp = false;
  self_match on_self_match = self_match::usual;
  std::int64_t edits = 0;
  bool replaced = false;
  bool is_liquidation = false; // the exchange has placed it, to close a position
  numeric trigger_price;
  trigger_source trigger = trigger_source::last_price;
  std::string stop_id;  // of the stop that made this order
  std::string fired_id; // of the order that this stop made
  check_result failure; // why this stop's order was refused
  std::int64_t created_ms = 0;
  std::int64_t updated_ms = 0;
  base::time_point created_at{};
  base::time_point closed_at{};

  [[nodiscard]] numeric left() const { return amount - filled; }

  [[nodiscard]] bool is_live() const { return state == order_state::open || state == order_state::untriggered; }
};

/// Why an order was cancelled, in the words of the audit log; empty: for no reason worth telling.
[[nodiscard]] inline std::string_view reason_text(const order& of) {
  return of.cancelled_for == cancel_reason::by_exchange ? std::string_view{of.cancel_note} : name_of(of.cancelled_for);
}

/// One trade as everybody sees it; `direction` is the taker's.
struct trade {
  std::uint64_t number = 0; // what its id is made of
  std::string id;
  std::uint64_t seq = 0; // of its instrument
  std::size_t on = 0;
  side direction = side::buy;
  numeric price;
  numeric amount;
  numeric mark_price;
  numeric index_price;
  int tick_direction = 0;
  std::int64_t at_ms = 0;
};

/// One account's half of a trade, with the order as it was right after.
struct user_trade {
  trade what;
  std::string account;
  std::string order_id;
  std::string label;
  std::string original_type;
  side direction = side::buy;
  order_type type = order_type::limit;
  order_state state = order_state::open;
  numeric fee;
  numeric profit;
  bool maker = false;
  bool post_only = false;
  bool reduce_only = false;
  bool self_trade = false;
  bool mmp = false;
  std::string combo_id{};       // of a leg: the spread's name
  std::string combo_trade_id{}; // and its trade
  bool is_liquidation = false;
};

/// What the fills of an order or a position cost, unrounded: coin for inverse instruments, else settlement currency.
[[nodiscard]] numeric cost_of(const instrument& on, numeric amount, numeric price);

/// The average price that a cost means for an amount; zero for none.
[[nodiscard]] numeric average_of(const instrument& on, numeric amount, numeric cost);

/// By a dialect's word, which ends with maker, taker or both in any case. Any other is `usual`.
[[nodiscard]] constexpr self_match self_match_named(std::string_view word) noexcept {
  if (word.ends_with("oth") || word.ends_with("OTH"))
    return self_match::cancel_both;
  if (!word.ends_with("aker") && !word.ends_with("AKER"))
    return self_match::usual;
  word.remove_suffix(4);
  return word.ends_with('m') || word.ends_with('M') ? self_match::cancel_maker : self_match::cancel_taker;
}

} // namespace cafnode::sim
