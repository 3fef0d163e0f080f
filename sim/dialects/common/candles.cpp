#include "sim/dialects/common/candles.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace cafnode::sim {

std::int64_t period_named(std::string_view name, const period_names& names) {
  constexpr std::array<std::int64_t, 11> minutes{1, 3, 5, 15, 30, 60, 120, 240, 360, 720, 1'440};
  const auto* found = std::ranges::find(names, name);
  return found == names.end() ? 0 : minutes.at(static_cast<std::size_t>(found - names.begin())) * 60'000;
}

std::vector<candle> candles_in(const listing& at, const candle_range& range) {
  if (range.span_ms <= 0 || range.count_max <= 0)
    return {};
  auto all = at.candles_of(range.span_ms, range.from_ms.value_or(0),
                           range.to_ms.value_or(std::numeric_limits<std::int64_t>::max()));
  const auto count = std::min<std::int64_t>(range.count_max, std::ssize(all));
  const auto first = range.keeps_oldest ? all.begin() : all.end() - count;
  return {first, first + count};
}

std::vector<candle> candle_cursor::advance(const listing& at, std::int64_t span_ms, std::int64_t at_ms) {
  const std::int64_t current = at_ms - at_ms % span_ms;
  const std::int64_t from = std::exchange(start_ms_, current).value_or(current);
  if (std::exchange(trade_seq_, at.trade_seq) == at.trade_seq && from == current)
    return {};
  return at.candles_of(span_ms, from, current);
}

} // namespace cafnode::sim
