#pragma once

#include "actors/orders/intent.hpp"
#include "actors/orders/loss_windows.hpp"

#include <chrono>
#include <string>
#include <string_view>

/// How a stop goes through its ledger. An attempt begins as the stop itself, with a trigger in its report. When it
/// fires, the same attempt goes on as the order that the exchange has made of it. Pure.
namespace cafnode::orders {

/// Begins the `refusal` of a stop whose trigger the market has passed.
inline constexpr std::string_view trigger_passed_note = "trigger_passed: ";

/// The `note` of the exit that is left of a pair.
inline constexpr std::string_view partner_filled_note = "partner_filled: the other exit of its pair is filled";

/// A protective stop that had rested is given up after so many refusals in a row, or so many market orders that the
/// book could not fill: about a minute of tries.
inline constexpr std::size_t stop_refusals_max = 20;

/// A cancel through another connection of a pool can reach the exchange before the log. It is there within this time of
/// the order's end, unless its node is cut off.
inline constexpr std::chrono::seconds cancel_logged_within{2};

/// Edits by cancel and place leave so many of a stop's attempts for its restores.
inline constexpr std::size_t stop_attempts_reserved = 100;

/// True for a stale report: the stop has fired since.
[[nodiscard]] bool is_before_firing(const attempt& which, const venues::order_report& news) noexcept;

/// This attempt has fired. If it had been given up and placed again, its successor must not fire too.
void note_fired(intent& one, const attempt& which);

/// The attempt goes on as the order `order_id`, of which a report or a fill has come that is dated `at_ms`.
void follow_firing(intent& one, attempt& which, const std::string& order_id, std::int64_t at_ms);

/// The exchange has refused for good to take a stop again that had rested. If the market has passed its trigger
/// meanwhile, its order is placed at once. If it had new terms, it is placed with the old ones. A protective stop is
/// tried again in any case, unless its position is gone.
void on_restore_refused(intent& one, attempt& refused);

/// Whether the attempt `number`, placed at `at_ms`, follows the cancel of an edit. For a protective stop it may leave
/// ahead of its record, so that the loss of the log just then leaves no position unguarded.
[[nodiscard]] bool follows_edit(const intent& stop, std::uint32_t number, std::int64_t at_ms,
                                const loss_windows& cancels);

/// How many of its latest attempts were refused.
[[nodiscard]] std::size_t refusals_in_a_row(const intent& one) noexcept;

/// Whether the book could not fill a protective stop's market order, and its rest is to be sent again.
[[nodiscard]] bool needs_more_liquidity(const intent& one) noexcept;

/// Whether this exit is filled, and so has made the other one of its pair needless.
[[nodiscard]] bool ends_partner(const intent& one, const intent& other) noexcept;

/// Why a new order cannot form a pair of exits with `other`, which is null if it is not live; empty: it can.
[[nodiscard]] std::string why_no_pair(const order_terms& terms, std::string_view key, const intent* other,
                                      bool is_other_paired);

} // namespace cafnode::orders
