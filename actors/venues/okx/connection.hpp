#pragma once

#include "actors/venues/listing_state.hpp"
#include "actors/venues/okx/errors.hpp"
#include "actors/venues/okx/fields.hpp"
#include "actors/venues/rest/connection.hpp"
#include "actors/venues/rest/known_stops.hpp"

namespace cafnode::okx {

using venues::rest::sooner;

class connection final : public venues::rest::connection {
public:
  explicit connection(venues::machine_config config) : venues::rest::connection{std::move(config), "OKX"} {
    shared_->begin(this->config().client_id);
  }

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

  /// With the node's other connections that have this key.
  [[nodiscard]] venues::listing_state& shared() const noexcept { return *shared_; }

  /// OKX keeps a position for each margin mode, and orders change only that of their own mode.
  [[nodiscard]] bool is_other_margin_mode(std::string_view word) const noexcept {
    return !is_spot() && (word == "cross" || word == "isolated") && word != word_of(config().own.okx.trade_mode);
  }

  /// The account has a position or a trade in that mode. A person is told once.
  void note_other_margin_mode(std::string_view instrument) {
    if (!std::exchange(shared().settings().has_other_margin_mode, true) && trades())
      out().emit(venues::upkeep_failed{"the account trades " + std::string{instrument.substr(0, 64)} +
                                       " in another margin mode than okx.trade_mode: the node neither counts nor "
                                       "closes the positions of that mode"});
  }

private:
  std::shared_ptr<venues::listing_state> shared_ =
      config().listing ? config().listing : std::make_shared<venues::listing_state>();
  venues::rest::known_stops stops_;
  std::optional<venues::okx_trade_mode> trade_mode_;
};

} // namespace cafnode::okx
