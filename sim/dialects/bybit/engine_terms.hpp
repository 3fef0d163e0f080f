#pragma once

#include "sim/dialects/bybit/rows.hpp"
#include "sim/dialects/bybit/settings.hpp"
#include "sim/engine/order.hpp"
#include "sim/engine/refusal.hpp"
#include "sim/engine/venue_rules.hpp"

#include <vector>

namespace cafnode::sim::bybit {

/// What is listed, in the order of the engine's indexes.
[[nodiscard]] std::vector<symbol_row> listed_symbols(const settings& options);

[[nodiscard]] venue_rules rules_for(const std::vector<symbol_row>& symbols, const settings& options,
                                    std::uint64_t seed);

/// A refusal of the engine in Bybit's words; spot has codes of its own.
[[nodiscard]] status status_of(const refusal& why);

/// Copies what the engine may change of an order into its row.
void update_row(order_row& row, const order& from, const instrument& on, const settings& options);

} // namespace cafnode::sim::bybit
