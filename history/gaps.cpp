#include "history/gaps.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace cafnode::history {

namespace {

bool is_same_list(const auto& left, const auto& right) noexcept {
  return left.kind == right.kind && left.source == right.source;
}

void widen(auto& wide, const auto& other) {
  wide.from_ms = std::min(wide.from_ms, other.from_ms);
  wide.to_ms = std::max(wide.to_ms, other.to_ms);
}

/// The last span stays, since it is the one that grows.
void bound_spans(std::vector<whole_span>& spans, row_kind kind, const std::string& source) {
  const auto list = std::ranges::equal_range(spans, std::tie(std::as_const(kind), source), {},
                                             [](const whole_span& span) { return std::tie(span.kind, span.source); });
  if (list.size() > spans_max)
    spans.erase(std::ranges::min_element(list.begin(), list.end() - 1, {},
                                         [](const whole_span& span) { return span.to_ms - span.from_ms; }));
}

void cut_spans(std::vector<whole_span>& spans, const gap& missing) {
  for (const auto& span : std::exchange(spans, {})) {
    if (!is_same_list(span, missing) || missing.to_ms <= missing.from_ms) {
      spans.push_back(span);
      continue;
    }
    if (span.from_ms < missing.from_ms)
      spans.push_back({span.kind, span.source, span.from_ms, std::min(span.to_ms, missing.from_ms)});
    if (missing.to_ms < span.to_ms)
      spans.push_back({span.kind, span.source, std::max(span.from_ms, missing.to_ms), span.to_ms});
  }
  bound_spans(spans, missing.kind, missing.source);
}

} // namespace

void add_span(std::vector<whole_span>& spans, whole_span added) {
  if (added.to_ms <= added.from_ms)
    return;
  for (auto& span : std::exchange(spans, {}))
    if (is_same_list(span, added) && span.from_ms <= added.to_ms && added.from_ms <= span.to_ms)
      widen(added, span);
    else
      spans.push_back(std::move(span));
  spans.push_back(added);
  std::ranges::sort(spans, {}, [](const whole_span& span) { return std::tie(span.kind, span.source, span.from_ms); });
  bound_spans(spans, added.kind, added.source);
}

void take_out(coverage& covered, const gap& missing) {
  if (missing.reason == gap_reason::expired)
    add_gap(covered.expired, missing);
  else
    cut_spans(covered.spans, missing);
}

const whole_span* last_span(const std::vector<whole_span>& spans, row_kind kind, std::string_view source) {
  const auto found = std::find_if(spans.rbegin(), spans.rend(),
                                  [&](const whole_span& span) { return span.kind == kind && span.source == source; });
  return found == spans.rend() ? nullptr : &*found;
}

std::vector<gap> gaps_of(const coverage& covered, row_kind kind, std::string_view source) {
  std::vector<gap> gaps;
  gap next{kind, std::string{source}};
  for (const auto& expired : covered.expired)
    if (is_same_list(expired, next))
      next.from_ms = gaps.emplace_back(expired).to_ms;
  for (const auto& span : covered.spans) {
    if (!is_same_list(span, next))
      continue;
    next.to_ms = span.from_ms;
    if (next.from_ms < next.to_ms) // a day has one figure, so a gap has all of its first day
      gaps.emplace_back(next).from_ms -= kind == row_kind::days ? next.from_ms % day_ms : 0;
    next.from_ms = std::max(next.from_ms, span.to_ms);
  }
  return gaps;
}

std::vector<gap> gaps_of(const coverage& covered) {
  std::vector<gap> gaps;
  for (const auto kind : row_kinds)
    for (const auto source : {own_source, pools_source})
      std::ranges::move(gaps_of(covered, kind, source), std::back_inserter(gaps));
  return gaps;
}

gap gap_between(row_kind kind, std::string_view source, std::int64_t before_ms, std::int64_t after_ms) {
  return {kind, std::string{source}, gap_reason::missed,
          std::max(std::min(before_ms, after_ms), gap_margin_ms) - gap_margin_ms,
          std::min(std::max(before_ms, after_ms), no_end - gap_margin_ms - 1) + gap_margin_ms};
}

void add_gap(std::vector<gap>& gaps, const gap& added) {
  const auto known = std::ranges::find_if(
      gaps, [&added](const gap& other) { return other.reason == added.reason && concerns(other, query_for(added)); });
  if (known != gaps.end())
    widen(*known, added);
  else
    gaps.push_back(added);
}

bool concerns(const gap& missing, const query& wanted) noexcept {
  return missing.kind == wanted.kind && (wanted.source.empty() || missing.source == wanted.source) &&
         missing.from_ms < wanted.to_ms && wanted.from_ms < missing.to_ms;
}

query query_for(const gap& missing) {
  return {.kind = missing.kind,
          .from_ms = missing.from_ms,
          .to_ms = missing.to_ms,
          .source = missing.source,
          .is_copy = true};
}

std::vector<whole_span> filled_parts(const gap& missing, const std::vector<gap>& their_gaps) {
  std::vector<whole_span> filled{{missing.kind, missing.source, missing.from_ms, missing.to_ms}};
  for (const auto& theirs : their_gaps)
    cut_spans(filled, theirs);
  return filled;
}

} // namespace cafnode::history
