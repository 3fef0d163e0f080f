#pragma once

#include "actors/venues/order.hpp"

#include <string>
#include <string_view>

namespace cafnode::venues {

/// The warning about a trade by which `exchange` has closed a position. `source` says where it can be found there.
[[nodiscard, gnu::cold, gnu::noinline]] inline std::string
forced_trade_text(std::string_view exchange, const fill_report& fill, std::string_view source) {
  constexpr std::size_t shown_max = 100;
  return std::string{to_string(fill.forced)} + ": " + std::string{exchange} + " has " +
         (fill.side == side::buy ? "bought " : "sold ") + fill.amount.to_string() + " " +
         fill.instrument.substr(0, shown_max) + " at " + fill.price.to_string() +
         (fill.forced == forced_by::unknown_word ? " for the account (" : " to close the account's position (") +
         std::string{source.substr(0, shown_max)} + ")";
}

} // namespace cafnode::venues
