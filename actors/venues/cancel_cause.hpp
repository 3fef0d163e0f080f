#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace cafnode::venues {

/// Why an exchange ended an order that was not filled. Journals and APIs have its word, in
/// `order_report::cancel_reason`: append, and never change a word.
enum class cancel_cause : std::uint8_t {
  none,
  other,           // the word is the exchange's own
  user,            // a request of this account, ours or not
  connection_lost, // cancel-on-disconnect or a dead-man switch: the only cause that is a loss
  post_only,       // it would have traded on arrival
  edit,            // an edit made it invalid
  not_filled,      // the rest of an order that was not to rest
  reduce_only,     // no position is left to reduce
  self_trade,
  liquidation,
  expired,         // its instrument was settled or delisted
  duplicate_label, // this is no order of ours, but the refusal of a second one under the label
};

inline constexpr auto cancel_words = std::to_array<std::string_view>(
    {"", "other", "user_request", "cancel_on_disconnect", "post_only", "edit_rejected", "not_filled", "reduce_only",
     "self_trade", "liquidation", "expired", "duplicate_label"});
static_assert(cancel_words.size() == static_cast<std::size_t>(cancel_cause::duplicate_label) + 1);

[[nodiscard]] constexpr std::string_view to_string(cancel_cause cause) noexcept {
  return cancel_words[static_cast<std::size_t>(cause)];
}

[[nodiscard]] constexpr cancel_cause cancel_cause_of(std::string_view word) noexcept {
  for (std::size_t i = 0; i < cancel_words.size(); ++i)
    if (cancel_words[i] == word)
      return static_cast<cancel_cause>(i);
  return word.starts_with("edit_") ? cancel_cause::edit : cancel_cause::other;
}

} // namespace cafnode::venues
