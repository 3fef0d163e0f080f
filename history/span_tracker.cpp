#include "history/span_tracker.hpp"

#include "history/gaps.hpp"
#include "history/store.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace cafnode::history {

/// The rows have the exchange's times, which bound what a wrong clock can hide.
void span_tracker::note_pause(const whole_span* last, const std::vector<cursor>& written, std::int64_t now_ms) {
  const auto* fills = find_cursor(written, row_kind::fills, source_);
  const auto last_fill_ms = fills != nullptr ? fills->at_ms : 0;
  const auto whole_until_ms = last != nullptr ? last->to_ms : 0;
  suspect_ = {whole_until_ms <= now_ms + gap_margin_ms ? whole_until_ms : last_fill_ms, std::max(now_ms, last_fill_ms)};
  before_start_ = before_start_.value_or(suspect_);
}

/// Without `until_ms`, more rows wait, and the span that follows a gap only begins.
void span_tracker::extend(row_kind kind, const whole_span* last, std::optional<std::int64_t> until_ms,
                          batch& rows) const {
  auto from_ms = last != nullptr ? last->from_ms : 0;
  bool begins = last == nullptr;
  for (const auto& missing : rows.gaps)
    if (missing.kind == kind && missing.to_ms >= from_ms) {
      from_ms = missing.to_ms;
      begins = true;
    }
  if (!begins && !until_ms)
    return;
  const auto to_ms = std::max(from_ms + 1, until_ms.value_or(0));
  rows.spans.push_back({kind, source_, from_ms, to_ms});
  if (until_ms && last != nullptr && last->to_ms > to_ms) // the clock was ahead
    rows.gaps.push_back({kind, source_, gap_reason::missed, to_ms, no_end});
}

void span_tracker::track(const source_view& view, const collected& found, const std::vector<whole_span>& spans,
                         const std::vector<cursor>& written, std::int64_t now_ms, batch& rows) {
  if (!view.records || view.ledgers.empty()) {
    is_paused_ = true;
    return;
  }
  const auto* last_of_fills = last_span(spans, row_kind::fills, source_);
  const bool was_paused = std::exchange(is_paused_, !view.is_current);
  if (was_paused || is_paused_)
    note_pause(last_of_fills, written, now_ms);
  const auto* lineage = find_cursor(written, row_kind::changes, source_, lineage_feed);
  const bool is_rolled_back = found.has_diverged || view.lineage != (lineage != nullptr ? lineage->mark : "");
  if (lineage == nullptr || is_rolled_back)
    rows.cursors.push_back({row_kind::changes, source_, std::string{lineage_feed}, 0, view.lineage, now_ms});
  if (!is_rolled_back)
    suspect_ = before_start_.value_or(suspect_);
  const bool is_due = was_paused || !rows.cursors.empty() || std::abs(now_ms - extended_ms_) >= extend_every_ms;
  const bool extends = is_due && view.is_current && !found.has_more;
  extended_ms_ = extends ? now_ms : is_due ? 0 : extended_ms_;
  for (const auto kind : {row_kind::fills, row_kind::orders, row_kind::changes}) {
    const auto* last = last_span(spans, kind, source_);
    if (is_rolled_back)
      rows.gaps.push_back(
          gap_between(kind, source_, std::min(suspect_.from_ms, last != nullptr ? last->to_ms : 0), suspect_.to_ms));
    else if (last == nullptr && last_of_fills != nullptr) // A converted file has fills, and no changes yet.
      rows.gaps.push_back({kind, source_, gap_reason::missed, 0, now_ms});
    extend(kind, last, extends ? std::optional{now_ms} : std::nullopt, rows);
  }
}

} // namespace cafnode::history
