#include "actors/egress/route_health.hpp"

#include <algorithm>
#include <cmath>

namespace cafnode::egress {

namespace {

constexpr std::uint32_t passes_to_return = 2;
constexpr std::uint32_t doublings_max = 10;
constexpr std::chrono::minutes ejections_forgotten{10};
constexpr std::uint32_t slow_margin_us = 50'000;
constexpr std::int64_t latency_us_max = 60'000'000;

std::uint32_t permille_of(double part) noexcept {
  return static_cast<std::uint32_t>(std::lround(1000 * part));
}

} // namespace

void route_health::passed(base::duration round_trip, bool has_others, base::time_point now) {
  const auto us = static_cast<std::uint32_t>(
      std::clamp<std::int64_t>(round_trip / std::chrono::microseconds{1}, 1, latency_us_max));
  latency_us_ = latency_us_ == 0 ? us : (2 * latency_us_ + us) / 3;
  latest_us_ = {us, latest_us_[0]};
  success_permille_ += (1000 - success_permille_ + 7) / 8;
  failures_in_row_ = 0;
  if (++passes_in_row_ >= passes_to_return && (now >= ejected_until_ || !has_others))
    is_ejected_ = false;
}

void route_health::failed(std::string why, bool is_own, base::duration cool_down, bool has_others,
                          base::time_point now) {
  broke();
  cause_ = std::move(why);
  is_own_fault_ = is_own;
  passes_in_row_ = 0;
  if (++failures_in_row_ < failures_to_eject || is_ejected_ || !has_passed())
    return;
  if (now - ejected_until_ > ejections_forgotten)
    ejections_ = 0;
  is_ejected_ = true;
  ejected_until_ = now;
  if (is_own || has_others)
    ejected_until_ +=
        std::min<base::duration>(cool_down * (1U << std::min(ejections_++, doublings_max)), cool_down_max);
}

void route_health::broke() noexcept {
  ++failures_;
  success_permille_ -= success_permille_ / 8;
}

void route_health::compare(std::uint32_t best_us) noexcept {
  const auto [faster, slower] = std::minmax(latest_us_[0], latest_us_[1]);
  if (faster > std::max(3 * best_us, best_us + slow_margin_us))
    is_slow_ = true;
  else if (slower <= std::max(2 * best_us, best_us + slow_margin_us / 2))
    is_slow_ = false;
}

score_view score_of(const route_health& health, std::uint32_t budget_used_permille) noexcept {
  if (!health.has_passed())
    return {};
  constexpr double good_us = 5e3;
  constexpr double bad_us = 2e6;
  const auto latency = std::max(0.01, 1 - std::log(std::max<double>(health.latency_us(), good_us) / good_us) /
                                              std::log(bad_us / good_us));
  const auto success = std::max(0.01, health.success_permille() / 1e3);
  const auto budget = std::max(0.01, 1 - budget_used_permille / 1e3);
  const auto total = std::pow(latency * success, 0.4) * std::pow(budget, 0.2);
  return {permille_of(total), permille_of(latency), permille_of(success), permille_of(budget)};
}

} // namespace cafnode::egress
