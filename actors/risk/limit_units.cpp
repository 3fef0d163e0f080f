#include "actors/risk/limit_units.hpp"

#include "actors/risk/rate_table.hpp"

#include <fmt/format.h>

namespace cafnode::risk {

namespace {

constexpr auto plain_contract = base::numeric::whole(1);

} // namespace

/// An instrument whose list names no currency shares its unit with no other.
void add_currencies(orders::command::risk_evidence& evidence, const venues::instrument_rules* listed) {
  if (listed == nullptr || evidence.lacks_instrument)
    return;
  const auto& counted = listed->is_inverse ? listed->quote_currency : listed->base_currency;
  evidence.amount_currency = counted.empty() ? listed->name : counted;
  evidence.value_currency = listed->quote_currency.empty() ? listed->name : listed->quote_currency;
}

limit_unit unit_of(const orders::command::risk_evidence& evidence, const measure& measure) {
  if (measure.is_value())
    return {evidence.value_currency, plain_contract};
  return {evidence.amount_currency, evidence.unit_size.is_zero() ? plain_contract : evidence.unit_size};
}

limit_unit unit_of(const venues::instrument_rules& listed, const measure& measure) {
  orders::command::risk_evidence evidence{.unit_size = listed.unit_size};
  add_currencies(evidence, &listed);
  return unit_of(evidence, measure);
}

bool can_measure(const limit_unit& limit, const limit_unit& order) noexcept {
  const bool is_same_currency =
      limit.currency == order.currency || (is_pegged(limit.currency) && is_pegged(order.currency));
  return is_same_currency && (limit.is_stated() || limit.contract == order.contract);
}

bool needs_conversion(const limit_unit* unit, base::numeric unit_size) noexcept {
  return !unit_size.is_zero() && unit_size != plain_contract && unit != nullptr && unit->is_stated();
}

base::numeric as_amount(base::numeric limit, const limit_unit* unit, base::numeric unit_size) {
  return needs_conversion(unit, unit_size) ? quotient(limit, unit_size, base::rounding::toward_zero) : limit;
}

std::string unit_text(const limit_unit& unit) {
  return unit.contract.is_zero() || unit.contract == plain_contract
             ? unit.currency
             : fmt::format("contracts of {} {}", unit.contract.to_string(), unit.currency);
}

} // namespace cafnode::risk
