#pragma once

#include "actors/orders/command.hpp"
#include "actors/orders/intent.hpp"
#include "actors/venues/proof_rules.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace cafnode::orders {

enum class question_kind : std::uint8_t {
  open_orders,
  closed_orders, // of an instrument, the latest first, also those that never traded
  by_label,
  by_id,
  fills_of_order,
  fills_since, // of an instrument
  positions,
  ticker, // of an instrument, for the price of a marker
};

/// One question to the exchange.
struct question {
  question_kind kind = question_kind::open_orders;
  std::string label;         // by_label
  std::string instrument;    // by_label: tells the currency
  std::string order_id;      // by_id, fills_of_order
  std::int64_t since_ms = 0; // fills_since
  bool is_old = false;       // closed_orders, fills_of_order: what it is about may be in the exchange's history only
  std::size_t offset = 0;    // closed_orders: so many of the latest are left out
  bool is_stop = false;      // by_label, by_id: see venues::order_ref
  std::vector<std::string> stops_in{}; // open_orders: instruments that may have stops which no ledger knows
};

/// What is known of an order in doubt by answers that did not name it: when the exchange gave each, by its own clock.
struct evidence {
  std::int64_t listed_ms = 0;      // it was not among the open ones
  std::int64_t looked_up_ms = 0;   // nothing has its label, or its id
  std::int64_t denied_ms = 0;      // that of the last look-up, if its answer had no order
  std::int64_t closed_ms = 0;      // it was not among the closed ones of its instrument
  std::int64_t traded_ms = 0;      // all its trades until then are known
  std::int64_t trades_from_ms = 0; // those before are known, if the exchange tells them page by page
  std::int64_t old_closed_ms = 0;  // nor in the history of its instrument
  std::int64_t old_traded_ms = 0;  // those of its trades that are in the history are known
  std::int64_t paged_ms = 0;       // the trades of its instrument were read to their end
  std::int64_t unclear_ms = 0;     // an answer did name it, in a state that this version does not know
  std::int64_t cancelled_ms = 0;   // the `unclear_ms` after which it was last tried to cancel it
  bool sought_trades = false;      // those of this order were asked for, whatever came of that
  std::uint8_t label_cancels = 0;  // that the exchange got; `label_cancels_max` once it has said that none is open
  // Where a proof needs a marker:
  std::int64_t label_cancelled_ms = 0; // the last of those cancels was answered
  std::int64_t marked_ms = 0;          // a marker was last sent in its instrument
  std::int64_t withheld_ms = 0;        // one was last due, and could not be sent
  std::int64_t polled_ms = 0;          // the closed orders were last asked for to find one
  std::int64_t shown_ms = 0;           // the newest change that they showed
  std::int64_t asked_after_ms = 0;     // `shown_ms` when it was last asked about
  std::int64_t looked_up_after_ms = 0; // `shown_ms` before the look-up of `looked_up_ms`
};

/// What came of a marker that was due.
enum class marking : std::uint8_t {
  sent,
  withheld, // it may not be sent now, or cannot be
  needless, // its instrument will never take an order again
};

/// A label is cancelled until the exchange says that no order has it, but not more often than this.
inline constexpr std::uint8_t label_cancels_max = 3;

using venues::proof_rules;

/// Ledgers reckon with Deribit's lag, since every node has to replay them alike. Where queries lag by this much more,
/// a ledger is told that an answer is older by as much.
[[nodiscard]] constexpr std::int64_t extra_lag_ms(const proof_rules& rules) noexcept {
  return rules.lag_max_ms > proof_rules{}.lag_max_ms ? rules.lag_max_ms - proof_rules{}.lag_max_ms : 0;
}

/// What has to be done next for an intent.
struct step {
  enum class act : std::uint8_t { ask, cancel, place_again, conclude, mark };

  step::act act = act::ask;
  question ask;
  std::string label;         // of the attempt that it is about
  std::string order_id;      // to cancel; empty: by the label
  command::any conclusion{}; // what is proven
  std::int64_t from_ms = 0;  // by the exchange's clock: an answer before that proves nothing; 0: now
  bool goes_first = false;   // it takes risk away
  bool seeks_marker = false; // one answer serves all orders of the instrument
};

/// Whether it cancels an order that seems absent.
[[nodiscard]] inline bool cancels_label(const step& what) noexcept {
  return what.act == step::act::cancel && what.order_id.empty();
}

/// None: nothing, but to wait for news. The unknown is never dead: what ends a doubt without the exchange's word on the
/// order itself are answers to several questions, each given when the order could not be on its way any more.
[[nodiscard]] std::optional<step> next_step(const intent& one, const evidence& known, const proof_rules& rules);

} // namespace cafnode::orders
