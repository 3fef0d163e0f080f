#pragma once

#include "actors/orders/ledger.hpp"
#include "actors/session/order_messages.hpp"

/// Whether an edit without an answer can be sent once more, by what the log has of its order. Pure.
namespace cafnode::pool {

/// How many edits of this order the ledger has seen, the one under way included.
[[nodiscard]] inline std::uint64_t edits_seen(const orders::ledger& book, const orders::intent& one) {
  return book.edits().of(one.number).count + (one.latest().edit ? 1 : 0);
}

/// True if the order has had no edit but this one since it had `seen_before`: repeating this one undoes nothing.
[[nodiscard]] inline bool may_repeat(const session::edit_order& edit, const orders::ledger& book,
                                     const orders::intent& one, std::uint64_t seen_before) {
  const auto& latest = one.latest();
  const auto price = latest.edit ? latest.edit->price : one.price;
  const auto amount =
      latest.edit && !latest.edit->amount.is_zero() ? latest.edit->amount + (one.filled - latest.traded) : one.amount;
  const auto trigger = latest.edit ? latest.edit->trigger_price : one.trigger_price;
  const auto seen = edits_seen(book, one);
  return seen <= seen_before ||
         (seen == seen_before + 1 && edit.price.value_or(price) == price && edit.amount.value_or(amount) == amount &&
          edit.trigger_price.value_or(trigger) == trigger);
}

/// Whether this refusal holds for the tries before it, too: no try could succeed any more, and none has.
[[nodiscard]] inline bool refuses_all_tries(const session::order_outcome& refusal, const orders::ledger& book,
                                            const std::string& name, std::optional<std::uint64_t> seen_before) {
  using session::refusal_reason;
  const bool is_lasting = refusal.reason == refusal_reason::filled || refusal.reason == refusal_reason::cancelled ||
                          refusal.reason == refusal_reason::bad_amount;
  const auto one = is_lasting ? book.find(book.number_of(name)) : std::nullopt;
  return one && !orders::is_in_doubt(*one) && edits_seen(book, *one) == seen_before;
}

/// Whether `newer` sets every field that `older` sets.
[[nodiscard]] inline bool replaces(const session::edit_order& newer, const session::edit_order& older) noexcept {
  return (newer.amount || !older.amount) && (newer.price || !older.price) &&
         (newer.trigger_price || !older.trigger_price);
}

} // namespace cafnode::pool
