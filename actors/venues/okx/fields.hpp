#pragma once

#include "actors/venues/rest/fields.hpp"
#include "actors/venues/settings.hpp"

#include <string_view>

namespace cafnode::okx {

using namespace venues::rest::fields;

/// Its `instType`.
[[nodiscard]] constexpr std::string_view word_of(venues::okx_market market) noexcept {
  using enum venues::okx_market;
  return market == swap ? "SWAP" : market == futures ? "FUTURES" : "SPOT";
}

/// Its `tdMode`.
[[nodiscard]] constexpr std::string_view word_of(venues::okx_trade_mode mode) noexcept {
  using enum venues::okx_trade_mode;
  return mode == cross ? "cross" : mode == isolated ? "isolated" : "cash";
}

inline bool read_side(reader& in, std::string_view key, venues::side& to) {
  return read_side_of(in, key, "buy", "sell", to);
}

/// A code, which may have a second one behind it: "51008_1000".
inline bool read_code(reader& in, std::string_view key, int& to) {
  const auto text = in.peek() == '"' ? quoted(in) : in.token();
  std::int64_t code = 0;
  if (!venues::parse_plain_whole(text.substr(0, text.find('_')), code) || code > 99'999'999)
    return in.fail(fault_kind::wrong_shape, "is no code", key, in.token());
  to = static_cast<int>(code);
  return step_over(in);
}

/// The number that a text is; 0: it is none, or below zero.
[[nodiscard]] inline std::uint64_t number_in(std::string_view text) noexcept {
  std::int64_t number = 0;
  return venues::parse_plain_whole(text, number) ? static_cast<std::uint64_t>(number) : 0;
}

} // namespace cafnode::okx
