#pragma once

#include "sim/engine/listing.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace cafnode::sim {

/// The names that a venue has for 1, 3, 5, 15 and 30 minutes, for 1, 2, 4, 6 and 12 hours, and for a day.
using period_names = std::array<std::string_view, 11>;

/// In milliseconds; 0 for an unknown name.
[[nodiscard]] std::int64_t period_named(std::string_view name, const period_names& names);

struct candle_range {
  std::int64_t span_ms = 0;
  std::optional<std::int64_t> from_ms{}; // of the candles' starts, both included
  std::optional<std::int64_t> to_ms{};
  std::int64_t count_max = 0;
  bool keeps_oldest = false; // of too many
};

/// Oldest first. None for a span of 0.
[[nodiscard]] std::vector<candle> candles_in(const listing& at, const candle_range& range);

/// Tells a stream which candles to send: the current one after a trade, and each once more when its time is over.
class candle_cursor {
public:
  [[nodiscard]] std::vector<candle> advance(const listing& at, std::int64_t span_ms, std::int64_t at_ms);

private:
  std::optional<std::int64_t> start_ms_;
  std::uint64_t trade_seq_ = 0;
};

} // namespace cafnode::sim
