#pragma once

#include "sim/dialects/okx/rows.hpp"
#include "sim/dialects/okx/settings.hpp"
#include "sim/engine/order_entry.hpp"
#include "sim/engine/venue_rules.hpp"

#include <vector>

namespace cafnode::sim::okx {

/// What is traded, in the order of the engine's indexes.
[[nodiscard]] std::vector<instrument_row> traded_instruments(const settings& options);

/// Order ids rise over all instruments; trade ids count per instrument.
[[nodiscard]] venue_rules rules_for(const std::vector<instrument_row>& rows, const settings& options);

/// A refusal of the engine in OKX's words.
[[nodiscard]] api_status status_of(const refusal& why);
[[nodiscard]] api_status status_of(const refusal& why, order_type stop, trigger_source source);

/// Whether `tdMode` and `posSide` fit the account. There is no margin trading on spot.
[[nodiscard]] api_status check_mode(const order_row& row, const settings& options, bool is_hedged);

/// An order for the engine.
[[nodiscard]] order_request request_of(const order_row& row, listing& at);

/// Copies what the engine may change of an order into its row.
void update_row(order_row& row, const order& from, const instrument& on);
void update_row(algo_row& row, const order& from);

} // namespace cafnode::sim::okx
