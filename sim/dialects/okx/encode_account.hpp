#pragma once

#include "sim/dialects/common/holdings.hpp"
#include "sim/dialects/okx/rows.hpp"
#include "sim/engine/ledger.hpp"
#include "sim/engine/listing.hpp"

#include <span>

namespace cafnode::sim::okx {

/// Each gives one JSON object. REST and the channels show the same things with different keys.
[[nodiscard]] std::string encode_order(const order_row& row);
[[nodiscard]] std::string encode_update(const order_update& update, const listing& at);
[[nodiscard]] std::string encode_fill(const fill_row& row);
[[nodiscard]] std::string encode_algo(const algo_row& row);
[[nodiscard]] std::string encode_bill(const instrument_row& on, const funding_payment& paid);
[[nodiscard]] std::string encode_position(const position_row& row, const listing& at, std::int64_t at_ms);
[[nodiscard]] std::string encode_balance(std::span<const coin_row> coins, std::int64_t at_ms,
                                         std::int64_t account_level);

} // namespace cafnode::sim::okx
