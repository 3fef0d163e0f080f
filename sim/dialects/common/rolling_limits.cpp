#include "sim/dialects/common/rolling_limits.hpp"

namespace cafnode::sim {

allowance rolling_limits::take(const std::string& key, std::int64_t limit, base::time_point now) {
  if (limit <= 0)
    return {};
  auto& times = used_[key];
  while (!times.empty() && times.front() + window_ <= now)
    times.pop_front();
  const auto used = static_cast<std::int64_t>(times.size());
  if (used >= limit)
    return {false, limit, 0, times.front() + window_ - now};
  times.push_back(now);
  return {true, limit, limit - used - 1, {}};
}

void rolling_limits::prune(base::time_point now) {
  std::erase_if(used_, [this, now](const auto& each) { return each.second.back() + window_ <= now; });
}

} // namespace cafnode::sim
