#pragma once

#include "history/batch.hpp"

// What a history covers. It stores the spans that are whole, and all else is a gap. Pure.
namespace cafnode::history {

/// Of one kind and source. Beyond that, the shortest span is given up, and so becomes part of a gap.
inline constexpr std::size_t spans_max = 100;

/// Rows do not arrive in the order of their times, so a gap's times are wider by this much.
inline constexpr std::int64_t gap_margin_ms = 60'000;

struct coverage {
  std::vector<whole_span> spans{}; // sorted, and apart from each other
  std::vector<gap> expired{};      // one for each kind and source at most

  friend bool operator==(const coverage&, const coverage&) = default;
};

/// Joins it with the spans that it touches.
void add_span(std::vector<whole_span>& spans, whole_span added);

/// Takes the gap out of the whole spans, or notes it if it has expired.
void take_out(coverage& covered, const gap& missing);

/// Null: nothing of that kind and source is whole.
[[nodiscard]] const whole_span* last_span(const std::vector<whole_span>& spans, row_kind kind, std::string_view source);

/// All gaps before the end of the last whole span, oldest first. The reader knows what follows that end.
[[nodiscard]] std::vector<gap> gaps_of(const coverage& covered, row_kind kind, std::string_view source);

/// Those of all kinds and sources.
[[nodiscard]] std::vector<gap> gaps_of(const coverage& covered);

/// The gap between two rows that are there.
[[nodiscard]] gap gap_between(row_kind kind, std::string_view source, std::int64_t before_ms, std::int64_t after_ms);

/// Joins it with a gap of the same reason that it overlaps.
void add_gap(std::vector<gap>& gaps, const gap& added);

/// Whether the gap overlaps the span of time that the query wants, in its kind and source.
[[nodiscard]] bool concerns(const gap& missing, const query& wanted) noexcept;

/// Asks another node for the rows of the gap.
[[nodiscard]] query query_for(const gap& missing);

/// What is whole of it after all rows of a node with `their_gaps` were taken.
[[nodiscard]] std::vector<whole_span> filled_parts(const gap& missing, const std::vector<gap>& their_gaps);

} // namespace cafnode::history
