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

  /// Without it, orders go by REST. Demo trading has none.
  [[nodiscard]] bool has_trade_lane() const noexcept {
    return trades() && !config().own.orders_by_rest && !lacks_trade_lane_;
  }

  void do_without_trade_lane() noexcept { lacks_trade_lane_ = true; }

  /// Whether a row of this category is for this connection.
  [[nodiscard]] bool serves(std::string_view word) const noexcept {
    return word.empty() || word == word_of(category());
  }

  /// The mode is set for each symbol, so only a symbol that the session trades stops it. Bybit itself refuses a first
  /// order in any other. False: it is such another symbol.
  bool refuse_hedge_mode(std::string_view instrument) {
    const auto text = std::string{instrument.substr(0, 40)}.append(hedge_mode_advice);
    const bool is_traded = out().trades(instrument);
    if (is_traded)
      refuse_settings(text);
    else if (!std::exchange(has_warned_of_hedge_mode_, true))
      out().emit(venues::upkeep_failed{text + "; other symbols can be traded"});
    return is_traded;
  }

private:
  bool has_warned_of_hedge_mode_ = false;
  bool lacks_trade_lane_ = false;
};

} // namespace cafnode::bybit
