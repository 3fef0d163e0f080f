#include "actors/risk/loss_watch.hpp"

namespace cafnode::risk {

loss_watch::verdict loss_watch::check(const day_loss& lost, base::numeric limit, base::time_point now) {
  const bool is_beyond = lost.loss > limit;
  if (lost.gap.lacks.empty()) {
    restricts_at_ = alerts_at_ = now + missing_max;
    return {is_beyond};
  }
  verdict made{.is_reached = lost.doubt && lost.loss - *lost.doubt > limit, .raises_alert = now >= alerts_at_};
  if (made.raises_alert)
    alerts_at_ = base::time_point::max();
  if (is_beyond || now >= restricts_at_) {
    made.gap = lost.gap;
    made.gap->is_whole_scope = is_beyond || lost.gap.is_whole_scope;
    made.gap->has_lasted = alerts_at_ == base::time_point::max();
  }
  return made;
}

} // namespace cafnode::risk
