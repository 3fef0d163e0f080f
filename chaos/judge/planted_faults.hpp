#pragma once

#include "chaos/judge/bounds.hpp"
#include "chaos/judge/exchange_story.hpp"
#include "chaos/judge/testimony.hpp"

#include <cstdint>

namespace cafnode::chaos {

/// A whole life as it was written down.
struct written_life {
  exchange_story exchange;
  testimony told;
  bounds limits{};
};

/// What each rule must catch: every function here makes a life break one rule, by changing what was logged or told.
/// False: this life has nothing that could be changed so.
namespace plant {

bool placed_twice(written_life& life);
bool unasked(written_life& life);
bool two_at_once(written_life& life);
bool overfilled(written_life& life);
bool unrestored(written_life& life);
bool unwanted(written_life& life);
bool forgotten_cancel(written_life& life);
bool refused_cancel(written_life& life);
bool undone_edit(written_life& life);
bool untold_end(written_life& life);
bool late(written_life& life);
bool dropped_flag(written_life& life);
bool unseen(written_life& life);
bool called_over(written_life& life);
bool called_live(written_life& life);
bool lasting_doubt(written_life& life);
bool denied_doubt(written_life& life);
bool wrong_sum(written_life& life);
bool wrong_end(written_life& life);
bool wrong_terms(written_life& life);
bool untold_fill(written_life& life);
bool repeated_fill(written_life& life);
bool wrong_fill(written_life& life);
bool strayed_fill(written_life& life);
bool invented_fill(written_life& life);
bool false_alarm(written_life& life);
bool false_refusal(written_life& life);
bool false_success(written_life& life);
bool needless_doubt(written_life& life);
bool overrun(written_life& life);
bool missed_heartbeat(written_life& life);
bool lost_connection(written_life& life);
bool tried_key(written_life& life);
bool touched_other(written_life& life);
bool unclaimed_line(written_life& life);
bool wrong_view(written_life& life);
bool living_down(written_life& life);
bool dead_heard(written_life& life);
bool out_of_touch(written_life& life);
bool two_masters(written_life& life);
bool outside_lease(written_life& life);
bool no_master(written_life& life);

} // namespace plant

} // namespace cafnode::chaos
