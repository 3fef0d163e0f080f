#include "actors/orders/number_rules.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::orders {

namespace {

using base::numeric;

/// The multiples of a step on both sides of a value. Either is missing where no order can have it.
struct neighbours {
  std::optional<numeric> below;
  std::optional<numeric> above;
};

neighbours around(numeric value, numeric step) {
  const auto inner = value.rounded_to(step, base::rounding::toward_zero);
  return value < inner ? neighbours{inner - step, inner} : neighbours{inner, inner + step};
}

/// "20000.5 or 20000", the nearer one first.
std::string text_of(numeric value, const neighbours& right) {
  if (!right.below || !right.above)
    return right.below ? right.below->to_string() : right.above ? right.above->to_string() : "none";
  const bool up = *right.above - value <= value - *right.below;
  return fmt::format("{} or {}", (up ? *right.above : *right.below).to_string(),
                     (up ? *right.below : *right.above).to_string());
}

} // namespace

numeric tick_at(const venues::instrument_rules& rules, numeric price) {
  auto found = rules.tick;
  for (const auto& step : rules.steps)
    if (price > step.above)
      found = step.tick;
  return found;
}

std::optional<std::string> wrong_price(const venues::instrument_rules& rules, numeric price) {
  const auto tick = tick_at(rules, price);
  const numeric zero;
  if (price <= zero && !rules.is_spread)
    return fmt::format("price {} is not above zero: the lowest of {} is {}", price.to_string(), rules.name,
                       rules.tick.to_string());
  if (tick <= zero || price.is_multiple_of(tick))
    return std::nullopt;
  auto right = around(price, tick);
  // Where the tick changes, the boundary itself is a price.
  for (const auto& step : rules.steps)
    if (price > step.above && right.below)
      right.below = std::max(*right.below, step.above);
    else if (price < step.above && right.above)
      right.above = std::min(*right.above, step.above);
  if (right.below && *right.below <= zero && !rules.is_spread)
    right.below.reset();
  return fmt::format("price {} is no multiple of {}: {}", price.to_string(), tick.to_string(), text_of(price, right));
}

std::optional<std::string> wrong_amount(const venues::instrument_rules& rules, numeric amount) {
  if (amount < rules.amount_min)
    return fmt::format("amount {} is less than {} takes: {}{} at least", amount.to_string(), rules.name,
                       rules.amount_min.to_string(), rules.unit_size.is_zero() ? "" : " contracts");
  if (rules.amount_step <= numeric{} || amount.is_multiple_of(rules.amount_step))
    return std::nullopt;
  auto right = around(amount, rules.amount_step);
  if (right.below && *right.below < std::max(rules.amount_min, numeric::from_units(1)))
    right.below.reset();
  return fmt::format("amount {} is no multiple of {}: {}", amount.to_string(), rules.amount_step.to_string(),
                     text_of(amount, right));
}

std::optional<std::string> wrong_value(const venues::instrument_rules& rules, numeric amount, numeric price) {
  const auto size = in_units(amount, rules.unit_size);
  const auto value = rules.is_inverse ? size : product(size, price, base::rounding::toward_zero);
  if (rules.value_min <= numeric{} || price <= numeric{} || value >= rules.value_min)
    return std::nullopt;
  return fmt::format("{} at {} is worth less than {} takes: {} at least", amount.to_string(), price.to_string(),
                     rules.name, rules.value_min.to_string());
}

numeric in_units(numeric amount, numeric unit_size) noexcept {
  return unit_size.is_zero() ? amount : product(amount, unit_size, base::rounding::away_from_zero);
}

} // namespace cafnode::orders
