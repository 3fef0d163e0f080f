#pragma once

#include "history/batch.hpp"

namespace cafnode::test {

inline constexpr std::int64_t history_noon_ms = 20'000 * history::day_ms + history::day_ms / 2;

[[nodiscard]] inline history::fill_row sample_fill(std::int64_t number, std::int64_t at_ms, std::string key = "maker") {
  return {.at_ms = at_ms,
          .source = "pools",
          .number = number,
          .key = std::move(key),
          .pool = "quotes",
          .connection = "quotes-1",
          .instrument = "BTC-PERPETUAL",
          .side = "buy",
          .amount = "10",
          .price = "50000.000000000000000001",
          .fee = "-0.00000001",
          .fee_currency = "BTC",
          .maker = true,
          .id = "bid-1",
          .label = "it's \"mine\"; --",
          .order_id = "q-1",
          .exchange_label = "q-1-1",
          .exchange_order_id = "77",
          .trade_id = "t" + std::to_string(number)};
}

/// What the files of format 2 in tests/history/stored hold.
[[nodiscard]] inline history::batch sample_history() {
  using history::row_kind;
  return {.fills = {sample_fill(5, history_noon_ms)},
          .orders = {{history_noon_ms,
                      "pools",
                      history_noon_ms - 1,
                      "maker",
                      "quotes",
                      "quotes-1",
                      "BTC-PERPETUAL",
                      "sell",
                      "market",
                      "10",
                      std::nullopt,
                      "49000",
                      "4",
                      "48999.5",
                      "cancelled",
                      "user_request",
                      "stop-1",
                      "text",
                      "q-2",
                      "78"}},
          .days = {{20'000 * history::day_ms, "pools", "maker", "", "", "-12.5", "USD", history_noon_ms}},
          .points = {{history_noon_ms, "-12.5", "USD"}},
          .gaps = {{row_kind::fills, "pools", history::gap_reason::expired, 0, history::day_ms}},
          .cursors = {{row_kind::orders, "pools", "quotes-1", 2, "1", history_noon_ms}},
          .changes = {{history_noon_ms + 1, "pools", "maker", "quotes", "BTC-PERPETUAL", "liquidation", "-4", "48000",
                       "trade 9", "00000000000000aa"}},
          .spans = {{row_kind::fills, "pools", history_noon_ms, history_noon_ms + 2}}};
}

} // namespace cafnode::test
