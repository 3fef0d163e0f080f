#include "actors/orders/marker.hpp"

#include "actors/orders/number_rules.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::orders {

namespace {

using base::numeric;

constexpr std::string_view label_prefix = "cafmark";
constexpr auto market_distance = numeric::whole(4); // a factor of the price; Bybit refuses a tenth
constexpr auto upward = base::rounding::away_from_zero;
constexpr auto downward = base::rounding::toward_zero;

bool follows_market(const venues::instrument_rules& rules, const venues::proof_rules& proof) noexcept {
  return rules.is_inverse || proof.has_bid_floor;
}

std::optional<numeric> price_below_band(const venues::instrument_rules& rules, const venues::market_price& market) {
  if (market.band_high <= market.band_low)
    return std::nullopt;
  const auto price = market.band_low - (market.band_high - market.band_low);
  return price < numeric{} ? price.rounded_to(tick_at(rules, -price), upward)
                           : price.rounded_to(tick_at(rules, price), downward);
}

std::optional<numeric> price_below_market(const venues::instrument_rules& rules, const venues::proof_rules& proof,
                                          const venues::market_price& market, numeric unit) {
  const auto largest = product(rules.amount_max, unit, downward);
  // Below that, even the largest order is worth too little.
  const auto worthy = largest.is_zero() || rules.is_inverse ? numeric{} : quotient(rules.value_min, largest, upward);
  auto lowest = std::max({worthy, rules.tick, rules.price_min});
  lowest = lowest.rounded_to(tick_at(rules, lowest), upward);
  if (!marker_needs_ticker(rules, proof))
    return lowest;
  auto highest = quotient(market.lowest, market_distance, downward);
  highest = highest.rounded_to(tick_at(rules, highest), downward);
  if (highest < lowest)
    return std::nullopt;
  return follows_market(rules, proof) ? highest : lowest;
}

} // namespace

bool marker_needs_ticker(const venues::instrument_rules& rules, const venues::proof_rules& proof) {
  return follows_market(rules, proof) || rules.is_spread || rules.kind == "option";
}

std::optional<venues::order_request> marker_for(const venues::instrument_rules& rules, const venues::proof_rules& proof,
                                                const venues::market_price& market) {
  if (rules.tick <= numeric{} || rules.amount_step <= numeric{})
    return std::nullopt;
  const auto unit = rules.unit_size.is_zero() ? numeric::whole(1) : rules.unit_size;
  const auto price = rules.is_spread ? price_below_band(rules, market) : price_below_market(rules, proof, market, unit);
  if (!price)
    return std::nullopt;
  venues::order_request marker;
  marker.instrument = rules.name;
  marker.tif = CAFNODE_MUTANT(marker_rests) ? venues::time_in_force::good_til_cancelled
                                            : venues::time_in_force::immediate_or_cancel;
  marker.price = *price;
  const auto unit_value = rules.is_inverse ? unit : product(unit, marker.price, downward);
  const auto for_value = unit_value <= numeric{} ? numeric{} : quotient(rules.value_min, unit_value, upward);
  marker.amount = std::max({rules.amount_min, rules.amount_step, for_value}).rounded_to(rules.amount_step, upward);
  return marker;
}

std::optional<venues::order_request> reducing_marker_for(const venues::instrument_rules& rules, venues::side side,
                                                         numeric mark) {
  if (rules.kind != "future" || rules.is_spread || rules.tick <= numeric{} || mark <= numeric{})
    return std::nullopt;
  // A band stops high bids and low offers, and these are neither.
  const auto distance = quotient(mark, market_distance, downward);
  const auto price = side == venues::side::sell ? mark + distance : mark - distance;
  venues::order_request marker;
  marker.instrument = rules.name;
  marker.side = side;
  marker.tif = venues::time_in_force::immediate_or_cancel;
  marker.reduce_only = true;
  marker.price = price.rounded_to(tick_at(rules, price), downward);
  marker.amount = std::max(rules.amount_min, rules.amount_step);
  return marker;
}

std::string marker_label(const label_shape& labels, std::int64_t at_ms) {
  return fmt::format("{}{}{:x}", label_prefix, labels.tag(), at_ms);
}

bool is_marker_label(std::string_view label) noexcept {
  return label.starts_with(label_prefix);
}

} // namespace cafnode::orders
