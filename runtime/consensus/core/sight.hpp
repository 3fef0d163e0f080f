#pragma once

#include "runtime/consensus/core/tuning.hpp"
#include "runtime/consensus/log/entry.hpp"

namespace cafnode::consensus {

/// What a member says in each heartbeat of the failure detector.
struct stance {
  term_number term = 0;
  position last;         // only while it suspects
  bool suspects = false; // it has no leader in sight: a standing pre-vote for whoever has no older log
  bool is_voter = false;
  bool leads = false; // and most voters answer it

  friend bool operator==(const stance&, const stance&) = default;
};

/// What the failure detector knows of another member. It makes elections quick; nothing is safe because of it.
struct sight {
  bool is_heard = false;
  duration round_trip{};
  stance says{};

  friend bool operator==(const sight&, const sight&) = default;
};

} // namespace cafnode::consensus
