#include "actors/risk/loss_watch.hpp"

namespace cafnode::risk {

loss_watch::verdict loss_watch::check(const day_loss& lost, base::numeric limit, base::time_point now) {
  const bool is_beyond = lost.loss > limit;
  if (lost.gap.lacks.empty()) {
    *this = loss_watch{now, false};
    return {is_beyond};
  }
  beyond_since_ = is_beyond ? std::optional{beyond_since_.value_or(now)} : std::nullopt;
  const bool has_lasted = now - complete_at_ >= missing_max;
  verdict made{.is_reached = is_beyond && now - *beyond_since_ >= confirmed_after};
  if (is_beyond || has_lasted) {
    made.gap = lost.gap;
    made.gap->is_whole_scope = is_beyond || lost.gap.is_whole_scope;
  }
  made.raises_alert = has_lasted && !std::exchange(has_alerted_, true);
  return made;
}

} // namespace cafnode::risk
