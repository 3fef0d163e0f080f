#pragma once

#include "runtime/consensus/log/roster.hpp"

#include <functional>
#include <optional>

namespace cafnode::consensus {

/// Who is to vote.
struct placement {
  std::size_t voters = 3;
  std::string metro{}; // the region of all of them; empty: they are spread over the regions

  /// "3 voters, spread"
  [[nodiscard]] std::string text() const;
};

/// The first roster of these nodes; none: too few of them may vote. The first that may, does.
[[nodiscard]] std::optional<roster> first_roster(const placement& wanted, std::vector<seat> nodes);

/// What a master knows when it looks after the roster.
struct roster_facts {
  member_id master = 0;
  std::vector<seat> present; // who is heard, and has this log or none
  std::vector<std::string> forgotten;
  std::function<bool(member_id)> keeps_up;
};

/// The steps towards how the roster should be, the most pressing first; each begins at `now`. A voter that is merely
/// away keeps its vote. Pure.
[[nodiscard]] std::vector<roster> next_rosters(const placement& wanted, const roster& now, const roster_facts& facts);

} // namespace cafnode::consensus
