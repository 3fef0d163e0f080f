#pragma once

#include "actors/venues/binance/active_symbols.hpp"
#include "actors/venues/binance/decode_account.hpp"
#include "actors/venues/binance/errors.hpp"
#include "actors/venues/binance/known_labels.hpp"
#include "actors/venues/binance/signer.hpp"
#include "actors/venues/rest/connection.hpp"
#include "actors/venues/rest/known_stops.hpp"

namespace cafnode::binance {

// With a login:
inline constexpr venues::lane trade_lane = 0;
inline constexpr venues::lane private_lane = 1;
// Without:
inline constexpr venues::lane public_lane = 0;
inline constexpr venues::lane market_lane = 1;

using venues::rest::sooner;

/// What the parts of one machine share, beyond what any exchange with REST needs.
class connection final : public venues::rest::connection {
public:
  explicit connection(venues::machine_config config) : venues::rest::connection{std::move(config), "Binance"} {}

  [[nodiscard]] const signer& secret() const noexcept { return secret_; }

  [[nodiscard]] active_symbols& symbols() noexcept { return symbols_; }

  [[nodiscard]] known_labels& labels() noexcept { return labels_; }

  [[nodiscard]] venues::rest::known_stops& stops() noexcept { return stops_; }

  [[nodiscard]] bool has_countdown() const noexcept {
    return trades() && config().cancel_on_disconnect && !config().timer_tag.empty();
  }

  /// Takes note of an order, whichever way it was told. One that lives in hedge mode stops the trading.
  template<class Row>
  void heard(const Row& row) {
    if (row.is_hedged && row.order.state == venues::order_state::open)
      refuse_hedge_mode();
    else if (trades())
      symbols_.heard(row.order, now().steady);
  }

  void refuse_hedge_mode() {
    if (trades())
      refuse_settings(hedge_mode_advice);
  }

  /// Whether all assets back all positions. The account's totals are then in USD, and otherwise those of USDT alone.
  [[nodiscard]] bool& has_shared_margin() noexcept { return has_shared_margin_; }

  /// Binance has warned the address: until then only cancels leave.
  void hold_until(base::time_point end) noexcept { held_until_ = std::max(held_until_, end); }

  [[nodiscard]] bool is_held_at(base::time_point at) const noexcept { return at < held_until_; }

  [[nodiscard]] bool is_held() const noexcept { return is_held_at(now().steady); }

private:
  signer secret_{config().client_secret};
  active_symbols symbols_{has_countdown(), config()};
  known_labels labels_;
  venues::rest::known_stops stops_;
  base::time_point held_until_{};
  bool has_shared_margin_ = false;
};

} // namespace cafnode::binance
