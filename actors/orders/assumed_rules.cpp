#include "actors/orders/assumed_rules.hpp"

namespace cafnode::orders {

venues::instrument_rules assumed_rules(const std::string& instrument, base::numeric tick_max) {
  constexpr auto ten = base::numeric::whole(10);
  venues::instrument_rules rules;
  rules.name = instrument;
  rules.kind = "future";
  rules.tick = rules.amount_step = base::numeric::from_units(1);
  for (const auto tenth = quotient(tick_max, ten, base::rounding::toward_zero); rules.tick <= tenth;)
    rules.tick = product(rules.tick, ten, base::rounding::toward_zero);
  return rules;
}

} // namespace cafnode::orders
