#pragma once

#include "sim/engine/number.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::sim {

/// Why the engine did not take an order or an edit.
enum class refusal_kind : std::uint8_t {
  too_many_accounts,
  deadline_passed,
  duplicate_label,
  amount_not_positive,
  amount_off_step,
  amount_too_low,
  amount_too_high, // `limit`
  post_only_not_allowed,
  invalid_trigger_price,
  trigger_off_tick,
  trigger_too_high, // it waits for a fall; `limit` is the price now
  trigger_too_low,  // it waits for a rise; the same
  too_many_stops,   // `limit`
  stop_has_fired,   // an edit of the trigger comes too late
  price_not_positive,
  price_off_tick,
  price_too_high,  // `limit`
  price_too_low,   // `limit`
  too_many_orders, // `limit`
  nothing_to_reduce,
  not_enough_funds, // `currency`
  self_trade,
  book_beyond_band,
  unexplained,
  post_only_would_trade,
  order_closed,  // an edit of an order that has ended
  already_filled // an edit to no more than what is filled
};

/// A refusal with the values that a dialect needs to word it.
struct refusal {
  refusal_kind kind = refusal_kind::too_many_accounts;
  numeric limit{};
  std::string currency{};
  bool is_spot = false;
};

/// The result of a check. No value: it passed.
using check_result = std::optional<refusal>;

/// Why an order was cancelled.
enum class cancel_reason : std::uint8_t {
  none,              // it is not cancelled, or it is the unfilled rest of an order that may not rest
  requested,         // by its account
  disconnect,        // cancel on disconnect, or a dead man's switch
  post_only,         // taken, and cancelled because it would have traded
  edit_post_only,    // the same after an edit
  edit_below_filled, // an edit to no more than what is filled, where that cancels
  self_trade,
  day_ended,
  reduce_only, // it rested, and the position is gone
  by_exchange  // through the control API; `order::cancel_note` has the reason that was given
};

/// The words of the audit log, the same for every venue.
[[nodiscard]] std::string_view name_of(refusal_kind kind);
[[nodiscard]] std::string_view name_of(cancel_reason reason);

} // namespace cafnode::sim
