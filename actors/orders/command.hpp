#pragma once

#include "actors/orders/intent.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

/// All that can happen to a ledger. The same commands in the same order make the same ledger, on any machine.
namespace cafnode::orders::command {

/// What the gate knew when it checked a request against the risk limits, so that every node comes to the same result.
struct risk_evidence {
  std::int64_t at_ms = 0;        // by the exchange's clock
  std::optional<numeric> mark{}; // none: no limit needed it, or there was no fresh one
  bool is_inverse = false;       // the amount is in the quote currency
  numeric unit_size{};           // as of venues::instrument_rules
  bool is_reducing = false;      // the exchange holds the order to reducing
  bool lacks_instrument = false; // `is_inverse` and `unit_size` are not known
  /// The currencies of the order's amount and of its value. They are empty once the gate has found that the limits
  /// count in these.
  std::string amount_currency{};
  std::string value_currency{};
};

/// What a request at the home of a direct pool takes from its block.
struct block_use {
  bool is_ahead = false;                     // it is sent before the log has it, so the log cannot refuse it
  numeric growth{};                          // of the order's open amount; it comes out of the reserves
  bool shows_label = false;                  // the strategy's own label follows the direct one at the exchange
  std::optional<std::uint32_t> spare_code{}; // of the key, in that direct label
};

/// A user wants an order. Its number is the ledger's next.
struct place {
  std::string id; // the user's own; empty: none
  order_terms terms;
  std::int64_t at_ms = 0; // by our clock
  std::int64_t valid_until_ms = 0;
  order_origin origin{};
  std::optional<risk_evidence> evidence{};
  bool is_first = false; // its client vouches that no home has sent this id ahead, or will
  std::optional<block_use> block{};
  std::string partner{};               // see intent::partner
  std::optional<numeric> cut_amount{}; // of an exit whose holder has less than was asked for
};

/// The remainder of an intent is placed again.
struct place_again {
  std::uint64_t intent = 0;
  std::int64_t at_ms = 0;
  std::int64_t valid_until_ms = 0;
  std::optional<risk_evidence> evidence{};
  bool keeps_label = false; // the latest attempt was proven absent, and is itself sent again
};

/// The request for an order never left.
struct unsent {
  std::string label;
};

/// The exchange said no: nothing was placed.
struct refused {
  std::string label;
  std::string text;
  bool may_again = false; // for now, not for good
};

/// The exchange took the request and says no more than the id.
struct acknowledged {
  std::string label;
  std::string order_id;
};

/// The exchange says what an order is.
struct reported {
  venues::order_report report;
  std::int64_t asked_ms = 0; // when it answered a question, by its clock; 0: it said so by itself
  std::string key{};         // whose order it is, if the ledger has none under its label
};

/// The exchange says what an order has traded.
struct traded {
  venues::fill_report fill;
  bool keeps_context = false; // `fill.market` is written too
  std::string key{};          // as of `reported`
};

/// The connection is gone or new: whatever lives may be anything.
struct lost {};

/// The same for one order, since an answer did not come or makes no sense.
struct doubted {
  std::string label;
};

/// A change of an order is on its way.
struct edit {
  std::string label;
  pending_edit to;
  std::optional<risk_evidence> evidence{};
  std::optional<block_use> block{};
  std::uint64_t holder = 0; // as of order_origin
};

/// What that change did is known: it is in the reports, or it was refused.
struct edit_settled {
  std::string label;
};

/// It is proven that the exchange neither has an order in doubt nor will get it.
struct absent {
  std::string label;
};

/// The exchange cannot say any more what became of an order in doubt. All that it still knows of its trades is known.
struct forgotten {
  std::string label;
};

/// The exchange does not tell fills any more that it had counted.
struct trades_lost {
  std::string label;
};

/// Its user wants the order gone, or it is not to be placed again for the reason in `note`.
struct unwanted {
  std::uint64_t intent = 0;
  std::string note;
};

/// A cancel was refused, and its user knows: the order is as it was.
struct wanted_after_all {
  std::uint64_t intent = 0;
};

/// A process goes on with the ledger. Numbers that others before it may have used are left out: what they did last was
/// not written down, or the journal is an old copy.
struct started {
  std::int64_t at_ms = 0; // by our clock
};

/// As `place`, for an order that leaves before its record is safe: its label carries a mark of the user's id, by which
/// a ledger that never got the record knows it. With a `block`, that is a direct label.
struct place_ahead {
  place what;
};

/// An order that was found with such a mark is the one that its user asks for again.
struct named {
  std::uint64_t intent = 0;
  std::string id;
  order_terms terms;
};

/// An edit of an order that is waiting to be placed again: the next attempt has these terms.
struct amended {
  std::uint64_t intent = 0;
  numeric amount; // in all, fills included
  numeric price;
  std::optional<numeric> trigger_price{};
};

/// The exchange answered an order with an error that leaves open whether it was placed.
struct errored {
  std::string label;
  std::string text;
};

/// A leg of a combination has traded. It moves the position of its own instrument, and is no fill of the order.
struct leg_traded {
  venues::fill_report leg;
  std::string combination_trade_id; // empty: the exchange did not say
};

/// The instrument has expired: nothing of it is held any more.
struct expired {
  std::string instrument;
};

/// A cancel timer was set, or may have been, at an exchange that does not tell why an order was cancelled. Times are
/// the exchange's.
struct timer_set {
  std::string instrument;       // empty: all
  std::int64_t earliest_ms = 0; // of its firing
  std::int64_t latest_ms = 0;
  std::int64_t set_ms = 0; // the exchange had it by then; 0: it has not confirmed that
};

/// The label of an order that seems absent is being cancelled. If that hits it, the order is lost and still wanted.
struct label_cancelled {
  std::string label;
  std::int64_t earliest_ms = 0; // by the exchange's clock
  std::int64_t latest_ms = 0;
};

/// The owner of a pool's connection raises this `order_alarm` once the log has the record. The log keeps the alarm
/// until `alarm_raised`, and raises it itself if the owner is lost before that.
struct alarm_found {
  std::string label;
  std::string order_id;
  std::string subject;
  std::string cause;
};

struct alarm_raised {
  std::string label;
};

/// Alternatives are appended, never moved.
using any =
    std::variant<place, place_again, unsent, refused, acknowledged, reported, traded, lost, doubted, edit, edit_settled,
                 absent, forgotten, trades_lost, unwanted, wanted_after_all, started, place_ahead, named, amended,
                 errored, leg_traded, expired, timer_set, label_cancelled, alarm_found, alarm_raised>;

/// Writes a command behind what is there.
void append_to(std::string& text, const any& command);

/// False: this is no command.
[[nodiscard]] bool read_from(std::string_view text, any& command);

} // namespace cafnode::orders::command
