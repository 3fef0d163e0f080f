#pragma once

#include "actors/venues/cancel_cause.hpp"
#include "runtime/base/numeric.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::venues {

using base::numeric;

enum class side : std::uint8_t { buy, sell };
enum class order_kind : std::uint8_t { limit, market };
enum class time_in_force : std::uint8_t { good_til_cancelled, good_til_day, fill_or_kill, immediate_or_cancel };

/// What an exchange says an order is. `unknown` is never sent by one: it is what we know after a lost answer.
enum class order_state : std::uint8_t { open, filled, rejected, cancelled, untriggered, triggered, unknown };

/// A stop-loss fires when the price moves against the position that it would close, a take-profit when it moves for it.
enum class stop_kind : std::uint8_t { stop_loss, take_profit };
enum class price_source : std::uint8_t { mark, last };

/// What makes an order a stop: the exchange holds it back until the price is reached.
struct trigger {
  numeric price;
  stop_kind kind = stop_kind::stop_loss;
  price_source by = price_source::mark;

  [[nodiscard]] bool fires_on_rise(venues::side side) const noexcept {
    return (side == side::buy) == (kind == stop_kind::stop_loss);
  }

  friend bool operator==(const trigger&, const trigger&) = default;
};

/// Zero: there is none.
[[nodiscard]] inline numeric price_of(const std::optional<trigger>& of) noexcept {
  return of ? of->price : numeric{};
}

/// One order to be placed, in our words. Every field is sent explicitly; the exchange's defaults decide nothing.
struct order_request {
  std::string instrument;
  venues::side side = side::buy;
  order_kind kind = order_kind::limit;
  numeric amount;    // in the instrument's own unit (USD for inverse contracts, base coin for linear ones)
  numeric price;     // limit orders only
  std::string label; // ours; at most 64 bytes; never used for another attempt
  time_in_force tif = time_in_force::good_til_cancelled;
  bool post_only = false; // a crossing price is refused, not moved (reject_post_only)
  bool reduce_only = false;
  std::int64_t valid_until_ms = 0; // Unix time after which the exchange refuses it; 0: no fence
  std::optional<venues::trigger> trigger{};
};

struct edit_request {
  std::string order_id;
  numeric amount; // the new total, fills included
  numeric price;
  bool post_only = false;
  bool reduce_only = false;
  std::int64_t valid_until_ms = 0;
  std::string instrument{};
  venues::side side = side::buy;
  std::string label{};
  bool keeps_amount = false;                // `amount` is what the order has already
  std::optional<venues::trigger> trigger{}; // of a stop that has not fired, changed or not; `price` is zero at market
};

/// Names an order at any exchange: some count their ids per instrument. A view.
struct order_ref {
  std::string_view instrument;
  std::string_view order_id;
  std::string_view label; // may be empty
  bool in_batch = false;  // of a cancel: it is paid from the limit of batches, and goes with others of this moment
  bool is_stop = false;   // not known to have fired: `order_id` is the stop's own, or empty
};

/// Fields that a report can lack: the exchange left them out, or they could not be read. Bits of `lacks`.
enum report_field : std::uint16_t {
  field_id = 1,
  field_label = 2,
  field_instrument = 4,
  field_side = 8,
  field_state = 16,
  field_price = 32,
  field_amount = 64,
  field_filled = 128,
  field_updated = 256,
};

/// One order as the exchange reports it. What it lacks is empty, zero or unknown here, and means nothing.
///
/// A stop has two kinds of report, both under its label. Its own has a `trigger`, and is untriggered, triggered,
/// cancelled or rejected. The order that it makes when it fires has none, and may have another `order_id`.
struct order_report {
  std::string order_id;
  std::string label; // empty: not ours, or none given
  std::string instrument;
  venues::side side = side::buy;
  order_kind kind = order_kind::limit; // anything but limit is reported as market
  order_state state = order_state::unknown;
  numeric price; // zero when the exchange gives none
  numeric amount;
  numeric filled;
  numeric average_price;     // as the exchange has rounded it; zero without fills
  std::string cancel_reason; // the word of a cancel_cause, or the exchange's own; empty unless it was ended
  std::int64_t created_ms = 0;
  std::int64_t updated_ms = 0;
  bool replaced = false;
  bool post_only = false;
  bool reduce_only = false;
  std::uint16_t lacks = 0; // report_field
  bool is_leg = false;     // the exchange made it to execute a combination, whose label it carries; not stored
  std::optional<venues::trigger> trigger{};

  [[nodiscard]] cancel_cause cause() const noexcept { return cancel_cause_of(cancel_reason); }
};

/// The market at the time of a trade. Zero where the exchange does not say.
struct trade_context {
  numeric index_price;
  numeric mark_price;
  std::int64_t tick_direction = 0;
};

/// Why the exchange has traded for the account without an order of its owner.
enum class forced_by : std::uint8_t { none, liquidation, deleveraging, settlement, unknown_word };

[[nodiscard]] constexpr std::string_view to_string(forced_by cause) noexcept {
  return cause == forced_by::liquidation    ? "liquidation"
         : cause == forced_by::deleveraging ? "auto-deleveraging"
         : cause == forced_by::settlement   ? "settlement"
         : cause == forced_by::unknown_word ? "unknown booking"
                                            : "";
}

/// One fill of ours.
struct fill_report {
  std::string trade_id;
  std::string order_id;
  std::string label;
  std::string instrument;
  venues::side side = side::buy;
  numeric price;
  numeric amount;
  numeric fee; // negative is a rebate
  std::string fee_currency;
  std::uint64_t trade_seq = 0; // per instrument
  std::int64_t at_ms = 0;
  bool maker = false;
  std::uint16_t lacks = 0; // report_field: of price, amount and side
  bool is_leg = false;     // of a combination's trade: it has that order's label and an order id of its own; not stored
  std::string combination_trade_id{}; // of a leg; may be empty; not stored
  trade_context market{};             // stored only for the orders of strategies
  bool is_fee_in_base = false;        // of a spot pair: the fee is taken from the coin that the amount counts
  forced_by forced = forced_by::none; // not stored
  bool is_of_other_position = false;  // of one that the exchange keeps apart from the one that we trade; not stored
  // The terms that its order had as it traded. Zero: the exchange does not say. Not stored.
  numeric order_price{};
  numeric order_amount{};
  std::string unknown_word{}; // of the exchange, for forced_by::unknown_word; not stored
};

struct position_report {
  std::string instrument;
  numeric size; // signed: negative is short
  numeric average_price;
  std::int64_t changed_ms = 0; // when it last changed, by the exchange's clock; 0: not told. Not stored
  // Only lists have the rest, and none of it is stored. Zero: the exchange does not say.
  numeric mark_price{};
  numeric liquidation_price{};
  numeric leverage{};
  std::optional<numeric> open_profit{}; // in the instrument's `settlement_currency`
};

/// What an account holds of one currency.
struct balance_report {
  std::string currency;
  numeric balance;
  numeric equity;
  numeric available;
  std::optional<numeric> initial_margin{};     // in use by positions and orders; none: not told for this currency
  std::optional<numeric> maintenance_margin{}; // liquidation begins when the equity falls below it
};

} // namespace cafnode::venues
