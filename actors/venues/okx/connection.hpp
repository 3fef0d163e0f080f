#pragma once

#include "actors/venues/okx/errors.hpp"
#include "actors/venues/okx/fields.hpp"
#include "actors/venues/rest/connection.hpp"
#include "actors/venues/rest/known_stops.hpp"

namespace cafnode::okx {

using venues::rest::sooner;

class connection final : public venues::rest::connection {
public:
  explicit connection(venues::machine_config config) : venues::rest::connection{std::move(config), "OKX"} {}

  [[nodiscard]] venues::okx_market market() const noexcept { return config().own.okx.market; }

  [[nodiscard]] bool is_spot() const noexcept { return market() == venues::okx_market::spot; }

  /// What the query of each list begins with.
  [[nodiscard]] std::string market_query() const { return "instType=" + std::string{word_of(market())}; }

  void refuse_hedge_mode() { refuse_settings(hedge_mode_advice); }

  /// The `tdMode` of orders. On spot it depends on the account's level.
  [[nodiscard]] venues::okx_trade_mode trade_mode() const noexcept {
    return trade_mode_.value_or(config().own.okx.trade_mode);
  }

  [[nodiscard]] bool knows_trade_mode() const noexcept { return trade_mode_.has_value(); }

  void set_trade_mode(venues::okx_trade_mode mode) noexcept { trade_mode_ = mode; }

  [[nodiscard]] venues::rest::known_stops& stops() noexcept { return stops_; }

private:
  venues::rest::known_stops stops_;
  std::optional<venues::okx_trade_mode> trade_mode_;
};

} // namespace cafnode::okx
