#include "actors/pool/plan/cancel_times.hpp"

#include <algorithm>

namespace cafnode::pool {

std::optional<cancel_times::overdue_order> cancel_times::look(const std::vector<waiting_order>& waiting,
                                                              base::time_point now) {
  const bool was_overdue = std::exchange(overdue_, 0) != 0;
  auto gone = std::exchange(waits_, {});
  std::optional<overdue_order> longest;
  for (const auto& each : waiting) {
    auto known = gone.extract({each.connection, each.intent});
    auto& one = known ? waits_.insert(std::move(known)).position->second
                      : waits_.try_emplace({each.connection, each.intent}, wait{now}).first->second;
    one.bound = std::max(one.bound, each.bound);
    const auto waited = now - one.since;
    if (waited <= one.bound)
      continue;
    ++overdue_;
    if (!was_overdue && (!longest || waited > longest->waited))
      longest = {{each.connection, each.intent, one.bound}, waited};
  }
  for (const auto& [order, one] : gone) {
    const auto took_ms = std::chrono::ceil<std::chrono::milliseconds>(now - one.since).count();
    ++counts_.at(static_cast<std::size_t>(std::ranges::lower_bound(edges_ms, took_ms) - edges_ms.begin()));
    sum_ += now - one.since;
  }
  return longest;
}

} // namespace cafnode::pool
