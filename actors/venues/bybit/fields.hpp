#pragma once

#include "actors/venues/rest/fields.hpp"
#include "actors/venues/settings.hpp"

#include <string_view>

namespace cafnode::bybit {

using namespace venues::rest::fields;

[[nodiscard]] constexpr std::string_view word_of(venues::bybit_category category) noexcept {
  using enum venues::bybit_category;
  return category == linear ? "linear" : category == inverse ? "inverse" : "spot";
}

inline bool read_side(reader& in, std::string_view key, venues::side& to) {
  return read_side_of(in, key, "Buy", "Sell", to);
}

} // namespace cafnode::bybit
