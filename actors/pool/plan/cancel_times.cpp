#include "actors/pool/plan/cancel_times.hpp"

#include <algorithm>

namespace cafnode::pool {

void cancel_times::begin(const order_key& order, base::time_point now, base::duration grace) {
  const auto [known, is_new] = waits_.try_emplace(order, wait{now});
  known->second.grace = std::max(known->second.grace, grace);
  if (is_new)
    by_age_.emplace(now, order);
}

void cancel_times::end(const order_key& order, base::time_point now) {
  const auto gone = waits_.extract(order);
  if (!gone)
    return;
  by_age_.erase({gone.mapped().since, order});
  const auto took = now - gone.mapped().since;
  const auto took_ms = std::chrono::ceil<std::chrono::milliseconds>(took).count();
  ++counts_.at(static_cast<std::size_t>(std::ranges::lower_bound(edges_ms, took_ms) - edges_ms.begin()));
  sum_ += took;
}

std::optional<cancel_times::overdue_order> cancel_times::look(base::duration bound, base::time_point now) {
  const bool was_overdue = std::exchange(overdue_, 0) != 0;
  bounds_.erase(bounds_.begin(), bounds_.lower_bound(by_age_.empty() ? now : by_age_.begin()->first));
  while (!bounds_.empty() && bounds_.rbegin()->second <= bound)
    bounds_.erase(std::prev(bounds_.end()));
  bounds_.try_emplace(now, bound);
  std::optional<overdue_order> longest;
  for (const auto& [since, order] : by_age_) {
    if (now - since <= bound)
      break;
    const auto allowed = bounds_.lower_bound(since)->second + waits_.at(order).grace;
    if (now - since <= allowed)
      continue;
    if (overdue_++ == 0 && !was_overdue)
      longest = {order, allowed, now - since};
  }
  return longest;
}

} // namespace cafnode::pool
