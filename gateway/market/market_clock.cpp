#include "gateway/market/market_clock.hpp"

#include "actors/orders/checked_time.hpp"

namespace cafnode::gateway {

namespace {

std::int64_t steady_ms_of(base::moment now) {
  return now.steady.time_since_epoch() / std::chrono::milliseconds{1};
}

} // namespace

base::moment market_clock::now() const {
  const auto now = host_.now();
  if (now.steady >= due_.load(std::memory_order_relaxed))
    compare(now);
  const auto lead_ms = lead_ms_.load(std::memory_order_relaxed);
  return lead_ms == 0 ? now : orders::dated(now, steady_ms_of(now) + lead_ms);
}

void market_clock::compare(base::moment now) const {
  due_ = now.steady + std::chrono::seconds{1};
  const auto confirmed_ms = confirmed_ms_(now);
  if (!confirmed_ms)
    return;
  if (const auto host_ms = base::to_unix_ms(now.wall); orders::checked_ms(host_ms, *confirmed_ms) == host_ms)
    trusted_until_ = now.steady + jump_trusted_for;
  lead_ms_ = now.steady < trusted_until_.load() ? 0 : *confirmed_ms - steady_ms_of(now);
}

} // namespace cafnode::gateway
