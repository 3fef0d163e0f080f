#pragma once

#include "sim/dialects/common/market_view.hpp"
#include "sim/dialects/okx/rows.hpp"

namespace cafnode::sim::okx {

/// Each gives one JSON object.
[[nodiscard]] std::string encode_instrument(const instrument_row& on, const listing& at, std::int64_t code_offset);
[[nodiscard]] std::string encode_ticker(const instrument_row& on, const listing& at, std::int64_t at_ms);
[[nodiscard]] std::string encode_trade(const instrument_row& on, const trade& made);
[[nodiscard]] std::string encode_funding_rate(const instrument_row& on, const listing& at, std::int64_t at_ms,
                                              std::int64_t every_ms);
[[nodiscard]] std::string encode_open_interest(const instrument_row& on, const listing& at, std::int64_t at_ms);

/// A JSON list.
[[nodiscard]] std::string encode_candle(const instrument_row& on, const candle& bar, bool is_final);

/// `more` holds further members. A level also has the number of its orders, which `at` knows.
[[nodiscard]] std::string encode_book(const book_view& levels, const listing& at, std::int64_t at_ms,
                                      std::string_view more = {});

/// A swap whose tick has more places than a `numeric`. It is listed, and has no market.
inline constexpr std::string_view fine_swap = "BABYDOGE-USDT-SWAP";
[[nodiscard]] std::string encode_fine_swap();

} // namespace cafnode::sim::okx
