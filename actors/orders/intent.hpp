#pragma once

#include "actors/orders/fill_totals.hpp"
#include "actors/venues/order.hpp"
#include "runtime/base/numeric.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// What is known of an order that a user gave us. All times are Unix time in ms: those of our own machine where they
/// are called `planned` or `placed`, else the exchange's.
namespace cafnode::orders {

using base::numeric;

/// What it means to an intent that the exchange cancelled its order together with the connection.
enum class after_loss : std::uint8_t {
  restore, // the remainder is placed again
  leave,   // what is gone is gone; what is left stays
  cancel,  // what is left is cancelled, too
};

/// On whose behalf an order is placed.
enum class purpose : std::uint8_t {
  user,
  hedge,   // the cluster's own, against a fill or a loss: limits do not apply to it, and its fills are not hedged
  flatten, // the guard's, to close a position: no halt, lease or limit applies.
};

/// What a user asked for. The same id again has to say the same.
struct order_terms {
  std::string instrument;
  venues::side side = venues::side::buy;
  venues::order_kind kind = venues::order_kind::limit;
  venues::time_in_force tif = venues::time_in_force::good_til_cancelled;
  bool post_only = false;
  bool reduce_only = false;
  numeric amount;
  numeric price;
  orders::after_loss after_loss = after_loss::restore;
  orders::purpose purpose = purpose::user;
  std::optional<venues::trigger> trigger{};
  bool is_protective = false;    // a reduce-only stop that outlives its lease, its key and a halt
  bool follows_position = false; // of a protective stop: the guard edits its amount.

  friend bool operator==(const order_terms&, const order_terms&) = default;
};

/// Whether the order trades at once or not at all, once no trigger holds it back.
[[nodiscard]] constexpr bool is_immediate(const order_terms& terms) noexcept {
  return terms.kind == venues::order_kind::market || terms.tif == venues::time_in_force::immediate_or_cancel ||
         terms.tif == venues::time_in_force::fill_or_kill;
}

/// Whether a repeated request asks for the same. The position may have changed meanwhile.
[[nodiscard]] inline bool is_same_request(const order_terms& known, order_terms repeated) {
  repeated.amount = repeated.follows_position ? known.amount : repeated.amount;
  return known == repeated;
}

/// How sure we are of one attempt.
enum class standing : std::uint8_t {
  asked,    // its request is out or about to be, the answer is awaited
  open,     // it lives, by the exchange's word on a connection that is up
  in_doubt, // the answer, or the connection that would have brought news, was lost: it may be anything
  over,
};

/// What an attempt is over by.
enum class ending : std::uint8_t {
  none,
  told,      // a report of the order
  refused,   // an error in answer to its request
  unsent,    // it never left
  absent,    // proven: the exchange never had it and will not get it
  forgotten, // the exchange had it and cannot say any more what became of it; its trades are known
};

/// A change of an order on its way.
struct pending_edit {
  numeric amount; // of the attempt
  numeric price;
  std::int64_t valid_until_ms = 0;
  numeric trigger_price{}; // of a stop that has not fired

  /// It stands for whatever a lost home may have sent ahead of the log. No report can show that this is through.
  [[nodiscard]] bool is_unknown() const noexcept {
    return amount.is_zero() && price.is_zero() && trigger_price.is_zero();
  }

  /// Whether the report has these terms. What a stop has made has no trigger to compare.
  [[nodiscard]] bool is_shown_by(const venues::order_report& report) const noexcept {
    return amount == report.amount && price == report.price &&
           (!report.trigger || trigger_price == report.trigger->price);
  }
};

/// Begins the `note` of an order that ends because the log lacks what a lost home did with it.
inline constexpr std::string_view lost_note = "lost: ";

/// Begins the `refusal` of an attempt whose label the exchange has already: it is there, whatever queries say.
inline constexpr std::string_view label_taken_note = "the exchange has this label: ";

/// One order at the exchange, or one that was to be there.
struct attempt {
  std::uint32_t number = 1;
  std::uint32_t epoch = 0;
  bool is_second = false; // a second order under one label: it has to go
  orders::standing standing = standing::asked;
  orders::ending ending = ending::none;
  std::int64_t planned_ms = 0;
  std::int64_t valid_until_ms = 0;  // the exchange refuses it after that; 0: it does not
  std::optional<pending_edit> edit; // none: nothing is under way
  std::int64_t clear_from_ms = 0;   // only an answer from then on says what it is; 0: any word does
  numeric traded;                   // by the fills that are known
  bool trades_lost = false;         // the exchange does not tell the rest of its fills any more
  bool may_again = false;           // it was refused for now, not for good; or it is sent again under its label
  venues::order_report report;      // what the exchange last said; before that, what was asked for
  std::string refusal;              // in the exchange's words

  [[nodiscard]] bool is_over() const noexcept { return standing == standing::over; }

  /// Whether the exchange has ever spoken of it.
  [[nodiscard]] bool is_known() const noexcept { return !report.order_id.empty(); }

  /// Whether a lost home may have edited or cancelled it without a record.
  [[nodiscard]] bool has_unknown_edit() const noexcept { return edit && edit->is_unknown(); }

  /// Whether fills are missing to what was filled.
  [[nodiscard]] bool lacks_trades() const noexcept { return report.filled != traded && !trades_lost; }
};

struct fill {
  std::string trade_id; // may stand in several fills: an account can trade with itself
  std::string order_id;
  std::uint32_t attempt = 0;
  numeric price;
  numeric amount;
  numeric fee;
  std::string fee_currency;
  std::int64_t at_ms = 0;
  bool maker = false;
  bool is_fee_in_base = false;

  /// What it does to the position, if its order is on that side.
  [[nodiscard]] numeric position_change(venues::side side) const noexcept {
    return (side == venues::side::buy ? amount : -amount) - (is_fee_in_base ? fee : numeric{});
  }
};

/// The strategy that placed an order.
struct order_origin {
  std::string key{};           // empty: none did
  std::uint64_t lease = 0;     // the order is cancelled when this ends; 0: it has none
  std::string label{};         // the strategy's own text; it never reaches the exchange
  bool is_in_label = false;    // the exchange's labels have a mark of the key
  bool is_by_operator = false; // for the key, whose rights and lease it does not need
  std::string request{};       // of a closing order: the failed stop whose amount its fills use up
  std::uint64_t holder = 0;    // of an exclusive key, who has asked for it; see risk::key_line
};

/// An order as its user sees it, however often it had to be placed.
struct intent {
  std::uint64_t number = 0; // within its ledger
  std::string id;           // the user's own; empty: none was given
  std::int64_t placed_ms = 0;
  order_terms asked;
  numeric amount; // as it is wanted now: in all, fills included
  numeric price;
  bool is_wanted = true; // false: it was cancelled by its user, whatever the exchange says yet
  numeric filled;
  std::vector<attempt> attempts; // oldest first; never empty
  std::vector<fill> fills;       // by trade; see `place_of_fill`
  std::string note;              // why it is not placed again, or what somebody should look at; empty: nothing
  order_origin origin{};
  numeric trigger_price{}; // of a stop, as it is wanted now
  bool has_fired = false;  // for good: no later attempt has a trigger
  std::string partner{};   // the id of the order that ends when this one is filled, and the reverse
  bool is_resized = false; // its user has asked for another amount since it has a partner
  numeric edited_amount{}; // of a protective stop, by its latest edit; zero: it had none
  fill_totals totals{};    // of `fills`; not stored

  /// Of a stop that has not fired; else none.
  [[nodiscard]] std::optional<venues::trigger> trigger() const noexcept {
    if (!asked.trigger || has_fired)
      return std::nullopt;
    return venues::trigger{trigger_price, asked.trigger->kind, asked.trigger->by};
  }

  /// The last one that was meant to be.
  [[nodiscard]] const attempt& latest() const noexcept;

  /// No other order ever has this label, so it names a stop and all that goes on for it.
  [[nodiscard]] const std::string& first_label() const noexcept { return attempts.front().report.label; }

  [[nodiscard]] numeric remainder() const { return amount - filled; }

  /// What a protective stop is meant to close. `amount` can be less, since exchanges cut an order to the position.
  [[nodiscard]] numeric amount_to_close() const { return edited_amount.is_zero() ? asked.amount : edited_amount; }
};

/// A ledger knows the order `bid-1` of the key `maker` as `bid-1@maker`, so each key has IDs of its own.
inline constexpr char key_sign = '@';

[[nodiscard]] inline std::string keyed_id(std::string_view id, std::string_view key) {
  std::string keyed(id.size() + 1 + key.size(), key_sign);
  id.copy(keyed.data(), id.size());
  key.copy(keyed.data() + id.size() + 1, key.size());
  return keyed;
}

/// The key whose mark the labels of this order get; empty: none.
[[nodiscard]] inline std::string_view key_in_label(const intent& one) noexcept {
  return one.origin.is_in_label ? std::string_view{one.origin.key} : std::string_view{};
}

[[nodiscard]] constexpr bool is_keyed_id(std::string_view id) noexcept {
  return id.find(key_sign) != std::string_view::npos;
}

/// "maker" of `bid-1@maker`; empty: it is no key's ID.
[[nodiscard]] constexpr std::string_view key_of_id(std::string_view id) noexcept {
  return is_keyed_id(id) ? id.substr(id.rfind(key_sign) + 1) : std::string_view{};
}

[[nodiscard]] fill_totals totals_of(const std::vector<fill>& fills);

/// Where the order has that fill, or where it belongs; and whether it is there.
[[nodiscard]] std::pair<std::vector<fill>::const_iterator, bool>
place_of_fill(const intent& order, std::string_view trade_id, std::string_view order_id);

/// How much of it can still trade, counting a pending edit that raises its amount.
[[nodiscard]] numeric open_amount(const intent& one);

/// Whether it may be of this instrument: either name may be unknown, and empty.
[[nodiscard]] inline bool is_on(const intent& one, std::string_view instrument) noexcept {
  return instrument.empty() || one.asked.instrument.empty() || one.asked.instrument == instrument;
}

/// Whether an order in this state is over.
[[nodiscard]] bool is_over(venues::order_state state) noexcept;

/// Whether any of its orders lives, or may.
[[nodiscard]] bool may_live(const intent& one) noexcept;

/// Whether any of its orders is in doubt.
[[nodiscard]] bool is_in_doubt(const intent& one) noexcept;

/// Whether the remainder has to be placed again, now that nothing of it lives any more.
[[nodiscard]] bool wants_again(const intent& one) noexcept;

/// What asks the exchange for this attempt of it.
[[nodiscard]] venues::order_request request_of(const intent& one, const attempt& which);

/// Whether this order of it lives and must not.
[[nodiscard]] bool has_to_go(const intent& one, const attempt& which) noexcept;

/// Whether nothing will happen to it any more, as far as anybody knows.
[[nodiscard]] bool is_settled(const intent& one) noexcept;

} // namespace cafnode::orders
