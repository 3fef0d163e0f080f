#pragma once

#include "runtime/consensus/core/messages.hpp"
#include "runtime/consensus/core/tuning.hpp"

namespace cafnode::consensus {

/// When each step of a takeover was done, by the clock of who took over.
struct waterfall {
  time_point last_heard{}; // of the leader before
  time_point suspected{};
  time_point asked{};     // for votes
  time_point voted{};     // most voters have it on their disks
  time_point committed{}; // the first entry of the term, and with it all before
  time_point barrier{};   // no earlier lease can last any longer
  time_point acting{};
};

/// One round of asking, and what has come of it.
struct election {
  ballot asked;
  candidacy why = candidacy::timeout;
  std::vector<member_id> granted{};
  std::vector<std::pair<member_id, objection>> refused{};
  waterfall steps{};

  [[nodiscard]] bool is_transfer() const noexcept { return why == candidacy::handed || why == candidacy::ordered; }
};

} // namespace cafnode::consensus
