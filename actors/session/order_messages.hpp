#pragma once

#include "actors/orders/order_filter.hpp"
#include "actors/venues/order.hpp"
#include "actors/venues/refusal_reason.hpp"
#include "runtime/base/time.hpp"
#include "runtime/process/messages.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace cafnode::orders {
struct order_view;
} // namespace cafnode::orders

/// What the order gate of a connection takes and answers. All local to a node.
namespace cafnode::session {

/// The longest that a request waits for the account's budget, and what it waits unless it says otherwise: what a new
/// process, which starts without any, needs to have some.
inline constexpr std::chrono::milliseconds budget_wait_max{2000};

/// The longest that an edit waits for its order to become editable, and that the answer to a cancel waits for the
/// cancel to leave.
inline constexpr std::chrono::milliseconds order_wait_max{10'000};

using venues::refusal_reason;

/// What a client says of an order's id. Crosses nodes: append, never move.
enum class id_use : std::uint8_t {
  unknown, // it may have been sent before, though not as `first`
  first,   // it was never sent, and each repetition will say `repeat`
  repeat,
};

/// Places one order. Asked of the gate; answered with order_outcome.
struct place_order {
  /// The user's own name for it: the same again, with the same contents, is the same order. Empty: none.
  std::string id = {};
  std::string instrument;
  venues::side side = venues::side::buy;
  venues::order_kind kind = venues::order_kind::limit;
  base::numeric amount;
  base::numeric price;
  venues::time_in_force tif = venues::time_in_force::good_til_cancelled;
  bool post_only = false;
  bool reduce_only = false;
  std::optional<orders::after_loss> after_loss = {};         // none: what rests is placed again, what does not is not
  std::chrono::milliseconds waits_at_most = budget_wait_max; // for the account's budget, before it is sent
  std::int64_t asked_ms = 0;                                 // Unix time at which its user asked; 0: now
  bool may_go_ahead = false; // of its own record, if the gate's ahead_permit allows; set by the node that has the gate
  orders::order_origin origin = {}; // with a key, `id` is an orders::keyed_id
  orders::purpose purpose = orders::purpose::user;
  bool is_early = false; // its client takes answers that the cluster's log does not have yet
  session::id_use id_use = id_use::unknown;
  bool needs_label = false; // its client knows it by `origin.label`, so a new owner must find that with it
  std::optional<venues::trigger> trigger{};
  bool is_protective = false;    // see orders::order_terms; it needs `trigger` and `reduce_only`
  std::string partner{};         // the `id` of an open order, with which this one forms a pair of exits
  bool follows_position = false; // see orders::order_terms

  /// It is never split, and never goes ahead of the log.
  [[nodiscard]] bool is_conditional() const noexcept { return trigger || !partner.empty(); }
};

/// The cap of a queue on the way to a gate, for a request that is reduce-only or not: others cannot fill it for those.
[[nodiscard]] constexpr std::size_t queue_cap(std::size_t usual, bool is_reduce_only) noexcept {
  return is_reduce_only ? usual + usual / 4 : usual;
}

/// Changes an open order. What is not given stays as it is when the edit leaves, whatever others changed meanwhile.
/// One edit of an order waits at a time: a newer one takes its place. It waits for the budget for budget_wait_max at
/// most, and for the rest of `waits_at_most` while its order has a request under way, is in doubt, or is lost.
struct edit_order {
  std::string name;                    // the user's id, a label, or the exchange's id
  std::optional<base::numeric> amount; // in all, fills included
  std::optional<base::numeric> price;
  std::chrono::milliseconds waits_at_most = budget_wait_max;
  std::int64_t asked_ms = 0;                    // Unix time at which its user asked; 0: now
  bool is_early = false;                        // as of place_order
  std::optional<base::numeric> trigger_price{}; // of a stop that has not fired
  std::uint64_t holder = 0;                     // as of orders::order_origin
};

/// Cancels an order. It is marked unwanted at once and for good, so it is never placed again, and the cancel is sent
/// before anything else until the order is over. The answer is `in_doubt` if that takes longer than `waits_at_most`.
struct cancel_order {
  std::string name; // the user's id, a label, or the exchange's id
  std::chrono::milliseconds waits_at_most = budget_wait_max;
  bool is_early = false;    // as of place_order
  std::string note{};       // why the node itself cancels it: see orders::intent
  std::uint64_t holder = 0; // as of orders::order_origin
};

/// Cancels all matching orders of the connection, as cancel_order does. Answered with orders_marked.
struct cancel_orders {
  orders::order_filter filter;
  /// All matching orders of the account are being cancelled, on all its connections.
  bool is_account_wide = false;
};

struct orders_marked {
  std::size_t count = 0;   // with those that had not left yet
  bool is_durable = false; // a crash does not undo it
};

/// Whether a request has reached the exchange.
enum class was_sent : std::uint8_t { no, maybe, yes };

enum class outcome : std::uint8_t {
  done = 0,     // the exchange said so: `order` is as it stands
  refused = 1,  // the exchange or the gate said no; nothing happened
  in_doubt = 2, // no answer came: it may have happened, and is being found out
};

/// How far a request has come. Crosses nodes: append, never move.
enum class request_end : std::uint8_t {
  answered,    // by the exchange, a gate or the log: the outcome is theirs
  not_found,   // nothing has this name
  unavailable, // nothing was done, and a later request may succeed
  unknown,     // it may have been done, or still be
  busy,        // nothing was done: too many requests wait at the node that was asked
  declined,    // by a node's own connection that is down
};

/// What has become of a request, from the gate to the client. Changes of rules, moves and key rotations have one too.
struct order_outcome {
  [[nodiscard]] bool is_answered() const noexcept { return end == request_end::answered; }

  [[nodiscard]] bool is_done() const noexcept { return outcome == session::outcome::done; }

  session::outcome outcome = outcome::refused;
  venues::order_report order;  // what is known of it; empty: nothing was ever sent
  int code = 0;                // the exchange's error code; 0 when the gate itself refused
  std::string text;            // a sentence for the one who asked
  std::string id = {};         // the user's own; empty: none
  std::string executor = {};   // of a pool: the connection that has it, or several between commas
  std::string why_there = {};  // and a sentence on that
  base::duration round_trip{}; // from the request's leaving to the exchange's answer; 0: there was none
  refusal_reason reason = refusal_reason::none; // unless it is done
  was_sent sent = was_sent::no;
  // For a request that `is_early`:
  std::shared_ptr<const orders::order_view> view{}; // the order as its gate has it; null: it is not told
  bool needs_no_log = false;                        // a new owner would find at the exchange what this says
  request_end end = request_end::answered;
  std::string_view hint{}; // what an operator can do about it; a literal. Empty: what fits `end`
};

using on_outcome = std::function<void(const order_outcome&)>;

/// Why the edit of an order is refused that a lost home may have edited too.
inline constexpr std::string_view unknown_edit_text =
    "the pool's home was lost, and an edit from there may still take effect: nothing was sent; cancel the order and "
    "place a new one, or try again when it is no longer in doubt";

/// A refusal of a request that was not sent.
[[nodiscard]] inline order_outcome refusal_of(refusal_reason reason, std::string text) {
  order_outcome refused;
  refused.reason = reason;
  refused.text = std::move(text);
  return refused;
}

/// The outcome of a request that has not been answered. Without a `reason` it has the one that fits `end`.
[[nodiscard]] inline order_outcome failure_of(request_end end, refusal_reason reason, std::string text,
                                              std::string_view hint = {}) {
  auto failed = refusal_of(reason, std::move(text));
  failed.end = end;
  failed.hint = hint;
  if (reason == refusal_reason::none)
    failed.reason = end == request_end::not_found ? refusal_reason::not_found
                    : end == request_end::unknown ? refusal_reason::no_answer
                                                  : refusal_reason::not_live;
  if (end == request_end::unknown) {
    failed.outcome = outcome::in_doubt;
    failed.sent = was_sent::maybe;
  }
  return failed;
}

/// The outcome of a request that is about no order, and has succeeded.
[[nodiscard]] inline order_outcome as_done(std::string text = {}) {
  return {outcome::done, {}, 0, std::move(text)};
}

} // namespace cafnode::session

CAFNODE_LOCAL_MESSAGE(cafnode::session::place_order)
CAFNODE_LOCAL_MESSAGE(cafnode::session::edit_order)
CAFNODE_LOCAL_MESSAGE(cafnode::session::cancel_order)
CAFNODE_LOCAL_MESSAGE(cafnode::session::cancel_orders)
CAFNODE_LOCAL_MESSAGE(cafnode::session::orders_marked)
CAFNODE_LOCAL_MESSAGE(cafnode::session::order_outcome)
