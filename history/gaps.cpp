#include "history/gaps.hpp"

#include <algorithm>

namespace cafnode::history {

namespace {

void widen(gap& wide, const gap& other) {
  wide.from_ms = std::min(wide.from_ms, other.from_ms);
  wide.to_ms = std::max(wide.to_ms, other.to_ms);
  wide.first_number = std::min(wide.first_number, other.first_number);
  wide.last_number = std::max(wide.last_number, other.last_number);
}

/// Fills are compared by their numbers, which are exact. Their times stay as they are.
gap overlap_of(gap missing, const gap& other) {
  if (missing.kind == row_kind::fills) {
    missing.first_number = std::max(missing.first_number, other.first_number);
    missing.last_number = std::min(missing.last_number, other.last_number);
  } else {
    missing.from_ms = std::max(missing.from_ms, other.from_ms);
    missing.to_ms = std::min(missing.to_ms, other.to_ms);
  }
  return missing;
}

} // namespace

gap gap_between(row_kind kind, std::string_view source, std::int64_t before_ms, std::int64_t after_ms) {
  return {kind, std::string{source}, gap_reason::missed,
          std::max(std::min(before_ms, after_ms), gap_margin_ms) - gap_margin_ms,
          std::min(std::max(before_ms, after_ms), no_end - gap_margin_ms) + gap_margin_ms};
}

void add_gap(std::vector<gap>& gaps, const gap& added) {
  gap* latest = nullptr;
  std::size_t alike = 0;
  for (auto& known : gaps) {
    if (known.kind != added.kind || known.source != added.source || known.reason != added.reason)
      continue;
    if (added.reason == gap_reason::expired || concerns(known, query_for(added)))
      return widen(known, added);
    latest = &known;
    ++alike;
  }
  if (alike >= gaps_max)
    widen(*latest, added);
  else
    gaps.push_back(added);
}

bool concerns(const gap& missing, const query& wanted) noexcept {
  if (missing.kind != wanted.kind || (!wanted.source.empty() && missing.source != wanted.source))
    return false;
  if (wanted.first_number != 0)
    return missing.first_number <= wanted.last_number && wanted.first_number <= missing.last_number;
  return missing.from_ms < wanted.to_ms && wanted.from_ms < missing.to_ms;
}

query query_for(const gap& missing) {
  query wanted{.kind = missing.kind, .source = missing.source, .is_copy = true};
  if (missing.kind == row_kind::fills) {
    wanted.first_number = missing.first_number;
    wanted.last_number = missing.last_number;
  } else {
    wanted.from_ms = missing.from_ms;
    wanted.to_ms = missing.to_ms;
  }
  return wanted;
}

std::optional<gap> remainder_of(const gap& missing, const std::vector<gap>& their_gaps) {
  std::optional<gap> left;
  for (const auto& theirs : their_gaps) {
    if (!concerns(theirs, query_for(missing)))
      continue;
    if (left)
      widen(*left, overlap_of(missing, theirs));
    else
      left = overlap_of(missing, theirs);
  }
  return left;
}

} // namespace cafnode::history
