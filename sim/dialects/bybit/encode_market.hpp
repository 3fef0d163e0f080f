#pragma once

#include "sim/dialects/bybit/rows.hpp"

#include <string>
#include <utility>
#include <vector>

namespace cafnode::sim::bybit {

/// The members `s`, `b`, `a`, `u` and `seq`, without braces.
[[nodiscard]] std::string encode_book(const symbol_row& on, const book_view& book, std::uint64_t update,
                                      std::uint64_t seq);

/// A ticker's keys and values, always in one order. The spot stream has no best prices.
using ticker_fields = std::vector<std::pair<std::string_view, std::string>>;
[[nodiscard]] ticker_fields fields_of(const ticker_row& row, bool with_best_prices);

/// One JSON object with the symbol and the fields that differ from `before`, which may be empty.
[[nodiscard]] std::string encode_ticker(const symbol_row& on, const ticker_fields& fields,
                                        const ticker_fields& before = {});

[[nodiscard]] std::string encode_instrument(const symbol_row& on, numeric market_qty_max, std::string_view status);

/// A candle as REST lists it, and as the stream has it at `at_ms`.
[[nodiscard]] std::string encode_kline(const symbol_row& on, const candle& bar);
[[nodiscard]] std::string encode_kline_event(const symbol_row& on, const candle& bar, std::string_view interval,
                                             std::int64_t at_ms);

} // namespace cafnode::sim::bybit
