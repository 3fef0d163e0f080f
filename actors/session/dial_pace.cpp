#include "actors/session/dial_pace.hpp"

#include "runtime/base/invariant.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::session {

dial_pace::dial_pace(std::int64_t burst, base::duration interval)
    : tolerance_{interval * (burst - 1)}, interval_{interval} {
  CAFNODE_INVARIANT(burst >= 1 && burst <= 100'000, "dial pace: a burst is 1 to 100000");
  CAFNODE_INVARIANT(interval > base::duration::zero() && interval <= std::chrono::hours{1},
                    "dial pace: an interval is above zero, and at most an hour");
}

base::duration dial_pace::book(base::time_point now) {
  const auto interval = interval_ * (CAFNODE_MUTANT(dials_never_due) ? 1'000 : 1);
  auto next = next_.load();
  while (!next_.compare_exchange_weak(next, std::max(next, now) + interval))
    continue;
  return std::max(base::duration::zero(), std::max(next, now) - tolerance_ - now);
}

} // namespace cafnode::session
