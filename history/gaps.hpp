#pragma once

#include "history/batch.hpp"

// What a history lacks. Pure.
namespace cafnode::history {

/// Of one kind, source and reason. A further gap widens the latest.
inline constexpr std::size_t gaps_max = 100;

/// Rows do not arrive in the order of their times, so a gap's times are wider by this much.
inline constexpr std::int64_t gap_margin_ms = 60'000;

/// The gap between two rows that are there.
[[nodiscard]] gap gap_between(row_kind kind, std::string_view source, std::int64_t before_ms, std::int64_t after_ms);

/// Joins it with a gap that it overlaps.
void add_gap(std::vector<gap>& gaps, const gap& added);

/// Whether rows that the query wants may be in the gap.
[[nodiscard]] bool concerns(const gap& missing, const query& wanted) noexcept;

/// Asks another node for the rows of the gap.
[[nodiscard]] query query_for(const gap& missing);

/// What is left of it after all rows of a node with `their_gaps` were taken. None: nothing.
[[nodiscard]] std::optional<gap> remainder_of(const gap& missing, const std::vector<gap>& their_gaps);

} // namespace cafnode::history
