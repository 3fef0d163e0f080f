#pragma once

#include "sim/dialects/bybit/rows.hpp"
#include "sim/engine/ledger.hpp"

#include <span>
#include <string>

namespace cafnode::sim::bybit {

/// REST and the streams show the same things with slightly different keys.
enum class medium : std::uint8_t { rest, stream };

/// What a quantity is worth in the settlement coin.
[[nodiscard]] numeric value_of(const symbol_row& on, numeric qty, numeric price);

/// An id in the shape of a UUID. Different numbers give different ids, in no order.
[[nodiscard]] std::string uuid_of(std::uint64_t number);

/// Each gives one JSON object.
[[nodiscard]] std::string encode_order(const order_row& row, medium over);
[[nodiscard]] std::string encode_execution(const execution_row& row, medium over);
[[nodiscard]] std::string encode_position(const position_row& row, medium over);
[[nodiscard]] std::string encode_settlement(const symbol_row& on, const funding_payment& paid);
[[nodiscard]] std::string encode_wallet(std::span<const coin_row> coins);
[[nodiscard]] std::string encode_order_ids(std::string_view id, std::string_view label);

} // namespace cafnode::sim::bybit
