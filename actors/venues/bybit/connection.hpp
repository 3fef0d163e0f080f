#pragma once

#include "actors/venues/bybit/decode_frame.hpp"
#include "actors/venues/bybit/errors.hpp"
#include "actors/venues/rest/connection.hpp"

namespace cafnode::bybit {

inline constexpr venues::lane private_lane = 0; // or, without a login, the public one
inline constexpr venues::lane trade_lane = 1;

using venues::rest::sooner;

class connection final : public venues::rest::connection {
public:
  explicit connection(venues::machine_config config) : venues::rest::connection{std::move(config), "Bybit"} {}

  [[nodiscard]] venues::bybit_category category() const noexcept { return config().own.bybit.category; }

  /// Whether a row of this category is for this connection.
  [[nodiscard]] bool serves(std::string_view word) const noexcept {
    return word.empty() || word == word_of(category());
  }

  void refuse_hedge_mode(std::string_view instrument) {
    give_up(venues::give_up::refused, std::string{instrument.substr(0, 40)}.append(hedge_mode_advice));
  }
};

} // namespace cafnode::bybit
