#pragma once

#include "actors/orders/command.hpp"
#include "actors/risk/rule_command.hpp"
#include "actors/venues/instrument.hpp"
#include "actors/venues/refusal_reason.hpp"

#include <array>

// A limit counts in one unit, and measures only the orders that are in that unit. No price converts it. Pure.
namespace cafnode::risk {

/// A limit that has a unit.
struct measure {
  std::string_view name; // as in `--max-position`
  std::optional<base::numeric> instrument_limits::*number;
  limit_unit instrument_limits::*unit;
  venues::refusal_reason reason;
  std::size_t place; // in `measures`

  [[nodiscard]] constexpr bool is_value() const noexcept { return reason == venues::refusal_reason::limit_value; }
};

inline constexpr measure amount_measure{"amount", &instrument_limits::amount, &instrument_limits::amount_unit,
                                        venues::refusal_reason::limit_amount, 0};
inline constexpr measure value_measure{"value", &instrument_limits::value, &instrument_limits::value_unit,
                                       venues::refusal_reason::limit_value, 1};
inline constexpr measure position_measure{"position", &instrument_limits::position, &instrument_limits::position_unit,
                                          venues::refusal_reason::limit_position, 2};
inline constexpr std::array measures{amount_measure, value_measure, position_measure};

/// The unit of each measure in one instrument. Null: it has no such limit, or a bare number of its own.
using applied_units = std::array<const limit_unit*, measures.size()>;

/// Adds the currencies of an instrument. `listed` may be null.
void add_currencies(orders::command::risk_evidence& evidence, const venues::instrument_rules* listed);

/// What that measure of an order counts. Its currency is empty if the evidence names none.
[[nodiscard]] limit_unit unit_of(const orders::command::risk_evidence& evidence, const measure& measure);

/// Likewise of an instrument's orders.
[[nodiscard]] limit_unit unit_of(const venues::instrument_rules& listed, const measure& measure);

/// Whether a limit in the unit `limit` can measure an order in the unit `order`. All dollars count as one currency.
[[nodiscard]] bool can_measure(const limit_unit& limit, const limit_unit& order) noexcept;

/// Whether a limit counts a currency while the instrument's amounts count contracts. `unit` may be null.
[[nodiscard]] bool needs_conversion(const limit_unit* unit, base::numeric unit_size) noexcept;

/// The limit as an amount of the instrument.
[[nodiscard]] base::numeric as_amount(base::numeric limit, const limit_unit* unit, base::numeric unit_size);

/// "USD", or "contracts of 0.01 BTC". It is empty for a bare number that has no unit yet.
[[nodiscard]] std::string unit_text(const limit_unit& unit);

} // namespace cafnode::risk
