#pragma once

#include "actors/venues/disposition.hpp"
#include "actors/venues/instrument.hpp"
#include "actors/venues/order.hpp"
#include "actors/venues/rate_rule.hpp"
#include "actors/venues/refusal_reason.hpp"
#include "runtime/base/time.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

/// What a protocol machine tells its owner. Views in these structs live until the call to `outbox::emit` returns.
namespace cafnode::venues {

/// Names one request of ours on one connection; never 0.
using request_id = std::uint64_t;

/// How far a connection has come.
enum class stage : std::uint8_t {
  authenticating, // the handshake frames are out
  subscribing,    // logged in; the other steps of the set-up are under way
  resumed,        // everything is subscribed: orders can be asked about
};

struct stage_reached {
  venues::stage stage = stage::authenticating;
};

/// The exchange wants a sign of life: it must get `machine::answer_heartbeat` well within the interval.
struct test_requested {};

/// The exchange's own sign of life.
struct heartbeat_seen {};

/// The exchange acknowledged the heartbeat answer that was sent `round_trip` ago.
struct heartbeat_acknowledged {
  base::duration round_trip{};
  bool is_beside_orders = false; // it has come on another socket than theirs, and says nothing of that one
  bool is_beside_stream = false; // likewise for the account's stream
};

/// Channels that were asked for and are not in the exchange's answer, or that were given up.
struct subscription_missing {
  std::vector<std::string> channels;
  std::string why{}; // they were given up; empty: the exchange left them out
};

/// An order request did what was asked: the order as it is now, and what it traded at once.
struct order_accepted {
  request_id request = 0;
  order_report order;
  std::vector<fill_report> fills;
};

/// An exchange that answers order requests with no more than this took one: what becomes of the order comes as news of
/// it, by its label, before or after this.
struct order_acknowledged {
  request_id request = 0;
  std::string order_id; // of a new order; empty where it did not say
};

/// A request failed by the exchange's own word, or (disposition unknown) without one: no answer in time, link lost.
struct request_failed {
  request_id request = 0;
  int code = 0; // the exchange's; 0 for our own deadline
  venues::disposition disposition = disposition::unknown;
  std::string text;                             // for a person
  bool breaks_a_rule = false;                   // one of the instrument's: it is closed, or its ticks are others
  refusal_reason reason = refusal_reason::none; // none: the disposition says all that is known
  bool is_unlisted = false;                     // the exchange has answered with a code that this version does not know
};

/// How many orders a cancel by label has cancelled.
struct cancel_counted {
  request_id request = 0;
  std::int64_t count = 0;
};

/// How many orders a mass cancel has cancelled. Each of them is also reported by `order_updated`.
struct all_cancelled {
  request_id request = 0;
  std::int64_t count = 0;
};

/// Answers to queries.
struct orders_listed {
  request_id request = 0;
  std::vector<order_report> orders;
  std::int64_t exchange_ms = 0; // the exchange's own clock as it answered, Unix time; 0: it did not say
  std::size_t unreadable = 0;   // orders that are there and not in `orders`: only without any can one be absent
  bool has_more = false;        // of closed orders: the page is full, and older ones may follow
};

struct fills_listed {
  request_id request = 0;
  std::vector<fill_report> fills;
  bool has_more = false;
  std::int64_t exchange_ms = 0;  // as of orders_listed
  std::size_t unreadable = 0;    // likewise
  std::int64_t continues_ms = 0; // with `has_more`: the next page begins here; 0: at the last of `fills`

  /// From when to ask for the next page, if `has_more`; 0: the page does not say.
  [[nodiscard]] std::int64_t next_ms() const noexcept {
    return continues_ms != 0 || fills.empty() ? continues_ms : fills.back().at_ms;
  }
};

struct positions_listed {
  request_id request = 0;
  std::vector<position_report> positions;
  std::int64_t exchange_ms = 0; // as of orders_listed
  std::size_t unreadable = 0;   // likewise
  /// `positions` plus those that the exchange keeps apart from the ones we trade. Empty: there are none such.
  std::vector<position_report> of_all_modes{};
};

struct balances_listed {
  request_id request = 0;
  std::vector<balance_report> balances;
  std::optional<balance_report> total{}; // in USD, where the currencies are margined together
};

/// The answer to `machine::read`.
struct read_answered {
  request_id request = 0;
  std::string_view result; // JSON, as the exchange wrote it
};

/// One part of the list of all instruments.
struct instruments_listed {
  request_id request = 0;
  std::vector<instrument_rules> instruments;
  std::vector<std::string> more; // parts that belong to the list too: for `machine::list_instruments`
  std::size_t unreadable = 0;    // instruments that are there and not in `instruments`
};

/// News of an order, from its own channel; may overtake the answer to its request.
struct order_updated {
  order_report order;
  bool confirms_edit = false; // the exchange says that this is the result of the latest edit, whatever its terms
};

/// An edit that was acknowledged has failed, and the order is as it was.
struct edit_failed {
  std::string label; // of the order
  int code = 0;
  std::string text{};
  refusal_reason reason = refusal_reason::exchange_refused;
};

/// The exchange will end this connection soon. What is under way is finished, and a new one is dialed.
struct connection_ending {
  std::string text;
  std::chrono::milliseconds within{0}; // it lasts so much longer, so connections can take turns; 0: not known
};

/// A cancel timer was set, or a request that sets it is about to leave. Unless it is set again, the exchange cancels
/// orders between these times of its own clock, in Unix ms. `latest_ms` allows for the time that cancelling takes.
struct cancel_timer_set {
  std::string instrument; // empty: all orders of this connection
  std::int64_t earliest_ms = 0;
  std::int64_t latest_ms = 0; // 0: the request that was announced with this `earliest_ms` has failed
  bool is_confirmed = false;  // false: the timer that was set before may still be the one that runs
  std::int64_t set_ms = 0;    // if confirmed: the exchange had it by then; 0: by now
};

struct filled {
  fill_report fill;
};

struct position_changed {
  position_report position;
};

struct ticker {
  std::string_view instrument;
  numeric best_bid, best_bid_amount, best_ask, best_ask_amount, last, mark, index;
  std::int64_t at_ms = 0;
  /// Where several streams make a ticker, the times of these parts; 0: not known. None: it is `at_ms`.
  std::optional<std::int64_t> quote_at_ms{};
  std::optional<std::int64_t> mark_at_ms{};
  bool states_mark = false; // so a `mark` of zero is a price, as of a worthless option, and not the lack of one
};

enum class level_change : std::uint8_t { set, removed };

struct book_level {
  level_change change = level_change::set;
  numeric price;
  numeric amount;
};

struct book_changed {
  std::string_view instrument;
  bool snapshot = false;
  std::uint64_t change_id = 0;
  std::uint64_t previous_id = 0; // 0 for a snapshot
  std::span<const book_level> bids;
  std::span<const book_level> asks;
  std::int64_t at_ms = 0;
  /// The snapshot ended at these prices, and a level beyond is told only when it changes. Zero: that side is whole.
  numeric bid_edge{};
  numeric ask_edge{};
};

/// The chain of a book broke: it is subscribed anew by the machine, and wrong until its snapshot comes.
struct book_gap {
  std::string_view instrument;
};

struct public_trade {
  std::string_view instrument;
  venues::side taker = side::buy;
  numeric price;
  numeric amount;
  std::uint64_t trade_seq = 0;
  std::int64_t at_ms = 0;
};

/// A notification of a channel that this machine does not take apart; `data` is its JSON text.
struct raw_notification {
  std::string_view channel;
  std::string_view data;
};

/// The exchange says that it is (or is no longer) under maintenance or locked.
struct platform_changed {
  bool locked = false;
  std::string text;
};

/// Something of what the peer sent cannot be read. Only `not_json` counts against a connection: an exchange that says
/// more than this version knows is not broken. Append, and to `fault_kinds` too.
enum class fault_kind : std::uint8_t {
  not_json,          // half a frame, invalid UTF-8, garbage
  wrong_shape,       // a field, a record or a frame that is not what the protocol says
  unknown_reply,     // an answer to nobody, or a second answer
  foreign_channel,   // a notification of a channel that was not subscribed here
  bad_number,        // a price or an amount that cannot be held exactly
  unsolicited_error, // an error without a request
  unknown_message,   // a method, or a type of heartbeat, that this version does not know
  unknown_word,      // a state, a direction or the like that it does not know
};

inline constexpr std::size_t fault_kinds = 8;

struct protocol_fault {
  fault_kind kind = fault_kind::wrong_shape;
  std::string detail;      // for a person, cut at 200 bytes, no secrets
  std::string text = {};   // the record or the frame as it came, cut at 400 bytes; empty where it may hold a secret
  std::uint32_t count = 1; // of this kind in one frame; `detail` and `text` are the first one's
};

/// Something that the machine does by itself to keep a live connection going has failed: a renewal of the login, a
/// subscription. It is tried again; what it would have renewed is good meanwhile.
struct upkeep_failed {
  std::string text;          // what, and what the exchange said
  base::duration retry_in{}; // zero: not tried again
  /// Set if this warns of a trade by which the exchange has closed a position.
  std::optional<fill_report> forced_trade{};
};

using event = std::variant<stage_reached, test_requested, heartbeat_seen, heartbeat_acknowledged, subscription_missing,
                           order_accepted, request_failed, cancel_counted, orders_listed, fills_listed,
                           positions_listed, order_updated, filled, position_changed, ticker, book_changed, book_gap,
                           public_trade, raw_notification, platform_changed, protocol_fault, upkeep_failed,
                           order_acknowledged, instruments_listed, all_cancelled, balances_listed, read_answered,
                           edit_failed, connection_ending, rate_reported, cancel_timer_set>;

[[nodiscard]] std::string_view to_string(stage value) noexcept;
[[nodiscard]] std::string_view to_string(fault_kind value) noexcept;

} // namespace cafnode::venues
