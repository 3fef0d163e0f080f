#include "clients/cpp/records.hpp"

#include <algorithm>

namespace cafnode::strategy {

std::string_view name_of(order_side side) noexcept {
  return side == order_side::buy ? "buy" : "sell";
}

std::string_view name_of(order_status status) noexcept {
  constexpr std::array<std::string_view, 5> names{"pending", "open", "filled", "cancelled", "rejected"};
  return names[static_cast<std::size_t>(status)];
}

std::string_view name_of(market_channel channel) noexcept {
  constexpr std::array<std::string_view, 5> names{"ticker", "book", "trades", "stats", "candles"};
  return names[static_cast<std::size_t>(channel)];
}

number instrument_rules::round_price(number price, order_side side) const noexcept {
  std::optional<number> step;
  for (const auto& each : tick_steps)
    if (price > each.above)
      step = std::max(each.tick, step.value_or(each.tick));
  const bool is_inward = (side == order_side::buy) == (price >= number{});
  return price.rounded_to(step.value_or(tick.value_or(number{})),
                          is_inward ? base::rounding::toward_zero : base::rounding::away_from_zero);
}

number instrument_rules::least_amount(number price) const noexcept {
  constexpr auto up = base::rounding::away_from_zero;
  const auto unit = unit_size.value_or(number{}).is_zero() ? number::whole(1) : *unit_size;
  const auto unit_value = inverse ? unit : base::product(unit, price, base::rounding::toward_zero);
  const auto least = amount_min.value_or(number{});
  const auto amount = std::max(least, base::quotient(value_min.value_or(number{}), unit_value, up));
  const auto step = amount_step.value_or(number{}).is_zero() ? least : *amount_step;
  return std::max(amount.rounded_to(step, up), step);
}

} // namespace cafnode::strategy
