#include "history/day_profits.hpp"

#include <algorithm>
#include <cstdlib>

namespace cafnode::history {

namespace {

std::optional<std::string> digits_of(const risk::figure& figure) {
  return figure ? std::optional{figure->to_string()} : std::nullopt;
}

std::int64_t start_of_day(std::int64_t at_ms) noexcept {
  return at_ms - at_ms % day_ms;
}

} // namespace

bool is_valuation_due(std::int64_t last_ms, std::int64_t now_ms) noexcept {
  return start_of_day(now_ms + closing_ms) != start_of_day(last_ms) || std::abs(now_ms - last_ms) >= valuation_every_ms;
}

batch rows_of_valuation(const risk::account_view& valued, std::int64_t at_ms, std::string_view source,
                        const cursor* written, bool has_earlier_fills) {
  batch rows;
  const std::string source_name{source};
  const auto today_ms = start_of_day(at_ms);
  rows.cursors.push_back({row_kind::days, source_name, {}, 0, {}, at_ms});
  const auto whole_from_ms = written != nullptr || has_earlier_fills ? today_ms : 0;
  rows.spans.push_back({row_kind::days, source_name, whole_from_ms, at_ms + 1});
  if (written != nullptr && start_of_day(written->at_ms) < today_ms) // it is empty unless that valuation closed its day
    rows.spans.push_back({row_kind::days, source_name, written->at_ms, start_of_day(written->at_ms + closing_ms)});
  if (written != nullptr && written->at_ms > at_ms) // the clock was ahead
    rows.gaps.push_back({row_kind::days, source_name, gap_reason::missed, at_ms + 1, no_end});
  const auto add_scope = [&](const risk::scope_view& scope, const std::string& key, const std::string& pool) {
    if (!scope.positions.empty())
      rows.days.push_back({today_ms, source_name, key, pool, {}, digits_of(scope.profit.day), valued.currency, at_ms});
    for (const auto& position : scope.positions)
      rows.days.push_back({today_ms, source_name, key, position.pool, position.instrument,
                           digits_of(position.profit.day), position.currency, at_ms});
  };
  for (const auto& key : valued.keys)
    add_scope(key, key.name, {});
  for (const auto& pool : valued.pools)
    add_scope(pool, {}, pool.name);
  if (rows.days.empty())
    return rows;
  rows.days.push_back({today_ms, source_name, {}, {}, {}, digits_of(valued.profit.day), valued.currency, at_ms});
  if (written == nullptr || written->at_ms / point_every_ms != at_ms / point_every_ms)
    rows.points.push_back({at_ms, digits_of(valued.profit.day), valued.currency});
  return rows;
}

} // namespace cafnode::history
