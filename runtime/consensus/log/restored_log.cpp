#include "runtime/consensus/log/restored_log.hpp"

#include "runtime/consensus/log/restore_leap.hpp"

#include <algorithm>

namespace cafnode::consensus {

namespace {

constexpr std::uint64_t recoveries_skipped = restore_leap / revision_leap;
constexpr term_number terms_skipped = 1'000 * recoveries_skipped;
constexpr term_number terms_per_second = 10;
constexpr log_index revisions_per_second = 1'000'000;

} // namespace

kept_state restored_log(saved_log saved, const seat& voter, std::chrono::seconds age) {
  const auto seconds = static_cast<std::uint64_t>(std::max<std::int64_t>(age.count(), 0));
  const position at{saved.at.term + terms_skipped + seconds * terms_per_second,
                    saved.at.index + restore_leap + seconds * revisions_per_second};
  saved.name.recoveries += recoveries_skipped + seconds;
  saved.name.recovered_by = voter.id;
  kept_state state;
  state.owner = {ownership::latest_format, std::move(saved.cluster), voter.node, voter.id, saved.name, true};
  state.pledged.term = at.term;
  state.log = replicated_log{{at, roster{{voter}}, std::move(saved.values)}};
  return state;
}

} // namespace cafnode::consensus
