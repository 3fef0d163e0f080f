#pragma once

#include "sim/dialects/binance/rows.hpp"
#include "sim/dialects/binance/settings.hpp"
#include "sim/engine/order_entry.hpp"
#include "sim/engine/venue_rules.hpp"

#include <vector>

namespace cafnode::sim::binance {

[[nodiscard]] std::vector<symbol_row> listed_symbols(const settings& options);
[[nodiscard]] venue_rules rules_for(const std::vector<symbol_row>& symbols, const settings& options);
[[nodiscard]] exchange_options market_for(exchange_options market, const settings& options);

/// What the engine is asked for a new order.
[[nodiscard]] order_request request_of(const order_row& row, listing& at);
[[nodiscard]] order_request request_of(const algo_row& row, listing& at);

/// Takes over what the engine has changed.
void update_row(order_row& row, const order& from, const instrument& on, const settings& options);
void update_row(algo_row& row, const order& from);

} // namespace cafnode::sim::binance
