#pragma once

#include "sim/dialects/binance/rows.hpp"
#include "sim/dialects/binance/settings.hpp"
#include "sim/dialects/common/market_view.hpp"

namespace cafnode::sim::binance {

/// A symbol at one moment.
struct market_state {
  const symbol_row& on;
  const listing& at;
  std::uint64_t book_id = 0; // of the book's latest change
  std::int64_t at_ms = 0;
  std::int64_t next_funding_ms = 0;
};

/// Over REST.
[[nodiscard]] std::string encode_exchange_info(const std::vector<symbol_row>& symbols, const settings& options,
                                               std::int64_t band_permille, std::int64_t at_ms);
[[nodiscard]] std::string encode_snapshot(const market_state& now, std::size_t depth);
[[nodiscard]] std::string encode_best_prices(const market_state& now);
[[nodiscard]] std::string encode_last_price(const market_state& now);
[[nodiscard]] std::string encode_day(const market_state& now);
[[nodiscard]] std::string encode_premium_index(const market_state& now);
[[nodiscard]] std::string encode_open_interest(const market_state& now);
[[nodiscard]] std::string encode_kline(const candle& bar, std::int64_t span_ms);

/// On streams. `first_id` and `previous_id` are `U` and `pu`.
[[nodiscard]] std::string encode_depth_event(const market_state& now, const book_view& levels, std::uint64_t first_id,
                                             std::uint64_t previous_id);
[[nodiscard]] std::string encode_best_prices_event(const market_state& now);
[[nodiscard]] std::string encode_day_event(const market_state& now, bool is_short);
[[nodiscard]] std::string encode_mark_event(const market_state& now);
[[nodiscard]] std::string encode_kline_event(const market_state& now, const candle& bar, std::string_view interval);
[[nodiscard]] std::string encode_trade_event(const market_state& now, const trade& made, bool is_aggregate);

} // namespace cafnode::sim::binance
