#include "supervisors/tuning.hpp"

#include <algorithm>

namespace cafnode::supervision {

supervisor_flags with_tuning(supervisor_flags planned, const tuning& settings) {
  planned.strategy = settings.strategy.value_or(planned.strategy);
  planned.intensity = settings.intensity.value_or(planned.intensity);
  planned.period = settings.period.value_or(planned.period);
  if (!settings.backoff_first && !settings.backoff_cap && !settings.jitter_percent)
    return planned;
  auto pacing = planned.pacing.value_or(restart_pacing{});
  auto& backoff = pacing.backoff;
  const auto first = settings.backoff_first.value_or(backoff.first);
  backoff.cap = settings.backoff_cap.value_or(std::max(backoff.cap, first));
  backoff.first = std::min(first, backoff.cap);
  backoff.jitter_percent = settings.jitter_percent.value_or(backoff.jitter_percent);
  planned.pacing = pacing;
  return planned;
}

} // namespace cafnode::supervision
