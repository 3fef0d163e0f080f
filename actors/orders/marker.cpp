#include "actors/orders/marker.hpp"

#include "actors/orders/number_rules.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::orders {

namespace {

constexpr auto market_distance = numeric::whole(4); // a factor of the price; Bybit refuses a tenth
constexpr auto upward = base::rounding::away_from_zero;
constexpr auto downward = base::rounding::toward_zero;

} // namespace

std::optional<venues::order_request> marker_for(const venues::instrument_rules& rules, const venues::proof_rules& proof,
                                                const venues::order_report& lost, std::optional<numeric> mark) {
  if (rules.tick <= numeric{} || rules.amount_step <= numeric{} || rules.is_spread)
    return std::nullopt;
  venues::order_request marker;
  marker.instrument = rules.name;
  marker.tif = CAFNODE_MUTANT(marker_rests) ? venues::time_in_force::good_til_cancelled
                                            : venues::time_in_force::immediate_or_cancel;
  const auto unit = rules.unit_size.is_zero() ? numeric::whole(1) : rules.unit_size;
  numeric price;
  if (marker_follows_market(rules, proof)) {
    const auto near = mark.value_or(lost.kind == venues::order_kind::limit ? lost.price : numeric{});
    if (near <= numeric{})
      return std::nullopt;
    marker.side = mark ? venues::side::buy : lost.side;
    price = marker.side == venues::side::buy ? quotient(near, market_distance, upward)
                                             : product(near, market_distance, upward);
  } else if (const auto largest = product(rules.amount_max, unit, downward); !largest.is_zero()) {
    price = quotient(rules.value_min, largest, upward); // below it, even the largest order is worth too little
  }
  price = std::max({price, rules.tick, rules.price_min});
  marker.price = price.rounded_to(tick_at(rules, price), upward);
  const auto unit_value = rules.is_inverse ? unit : product(unit, marker.price, downward);
  const auto for_value = unit_value.is_zero() ? numeric{} : quotient(rules.value_min, unit_value, upward);
  marker.amount = std::max({rules.amount_min, rules.amount_step, for_value}).rounded_to(rules.amount_step, upward);
  return marker;
}

std::string marker_label(const label_shape& labels, std::int64_t at_ms) {
  return fmt::format("cafmark{}{:x}", labels.tag(), at_ms);
}

} // namespace cafnode::orders
