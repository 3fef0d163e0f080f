#include "sim/engine/order.hpp"

namespace cafnode::sim {

std::string_view name_of(side value) {
  return value == side::buy ? "buy" : "sell";
}

std::string_view name_of(order_type value) {
  switch (value) {
  case order_type::limit:
    return "limit";
  case order_type::market:
    return "market";
  case order_type::market_limit:
    return "market_limit";
  case order_type::stop_limit:
    return "stop_limit";
  case order_type::stop_market:
    return "stop_market";
  case order_type::take_limit:
    return "take_limit";
  case order_type::take_market:
    return "take_market";
  }
  return "limit";
}

std::string_view name_of(time_in_force value) {
  switch (value) {
  case time_in_force::good_til_cancelled:
    return "good_til_cancelled";
  case time_in_force::good_til_day:
    return "good_til_day";
  case time_in_force::fill_or_kill:
    return "fill_or_kill";
  case time_in_force::immediate_or_cancel:
    return "immediate_or_cancel";
  }
  return "good_til_cancelled";
}

std::string_view name_of(order_state value) {
  switch (value) {
  case order_state::open:
    return "open";
  case order_state::filled:
    return "filled";
  case order_state::cancelled:
    return "cancelled";
  case order_state::untriggered:
    return "untriggered";
  case order_state::triggered:
    return "triggered";
  case order_state::rejected:
    return "rejected";
  }
  return "open";
}

std::string_view name_of(trigger_source value) {
  switch (value) {
  case trigger_source::index_price:
    return "index_price";
  case trigger_source::mark_price:
    return "mark_price";
  case trigger_source::last_price:
    return "last_price";
  }
  return "last_price";
}

numeric cost_of(const instrument& on, numeric amount, numeric price) {
  const auto size = multiply(amount, on.multiplier);
  return on.style == pay_style::inverse ? quotient(size, price, base::rounding::nearest)
                                        : product(size, price, base::rounding::nearest);
}

numeric average_of(const instrument& on, numeric amount, numeric cost) {
  const auto size = absolute(multiply(amount, on.multiplier));
  const auto average = on.style == pay_style::inverse ? quotient(size, absolute(cost), base::rounding::toward_zero)
                                                      : quotient(cost, size, base::rounding::toward_zero);
  // The cost of an inverse fill is rounded, so dividing by it can miss the price that it came from.
  if (const auto price = average.rounded_to(on.tick, base::rounding::nearest);
      on.style == pay_style::inverse && cost_of(on, absolute(amount), price) == absolute(cost))
    return price;
  return on.tick.ends_within(base::decimal::places) ? average.rounded(base::decimal::places) : average;
}

} // namespace cafnode::sim
