#pragma once

#include <cstdint>

namespace cafnode::cluster {

/// What a node is to the election of a master. It is in each of its heartbeats, so that others know at once whether the
/// leader of a term is gone, and who would vote for whom: an election needs no round of questions before its votes.
struct beat_role {
  std::uint64_t term = 0;      // the latest that it knows; 0: there was no election
  std::uint64_t suspects = 0;  // the term whose leader it takes for gone; 0: none
  std::uint64_t log_term = 0;  // of the last entry in its log
  std::uint64_t log_index = 0; // likewise
  bool is_voter = false;
  bool leads = false;      // `term`
  bool has_quorum = false; // it leads, and lately most voters have answered it

  friend bool operator==(const beat_role&, const beat_role&) = default;
};

/// Whether others have to hear of a change at once. A log that grows is news only of who would elect a new leader.
[[nodiscard]] constexpr bool is_news(const beat_role& now, beat_role before) noexcept {
  if (now.suspects == 0) {
    before.log_term = now.log_term;
    before.log_index = now.log_index;
  }
  return now != before;
}

} // namespace cafnode::cluster
