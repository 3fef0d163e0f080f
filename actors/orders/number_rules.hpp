#pragma once

#include "actors/venues/instrument.hpp"

#include <optional>
#include <span>
#include <string>

namespace cafnode::orders {

/// The step of prices at `price`: at a boundary that of the prices below it.
[[nodiscard]] base::numeric tick_at(const venues::instrument_rules& rules, base::numeric price);

/// What is wrong with a price or an amount, with the nearest one that is right. Nothing: it can be right.
[[nodiscard]] std::optional<std::string> wrong_price(const venues::instrument_rules& rules, base::numeric price);
[[nodiscard]] std::optional<std::string> wrong_amount(const venues::instrument_rules& rules, base::numeric amount);

/// Likewise for an order that is worth less than the instrument takes.
[[nodiscard]] std::optional<std::string> wrong_value(const venues::instrument_rules& rules, base::numeric amount,
                                                     base::numeric price);

/// So many contracts in the base coin, or in the quote currency if they are inverse: rounded up. The amount itself
/// where `unit_size` is zero.
[[nodiscard]] base::numeric in_units(base::numeric amount, base::numeric unit_size) noexcept;

/// The largest amount of an order. Over 17,000 such orders add up within the range of a number.
inline constexpr auto order_amount_max = base::numeric::whole(10'000'000'000'000'000);

} // namespace cafnode::orders
