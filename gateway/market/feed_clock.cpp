#include "gateway/market/feed_clock.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace cafnode::gateway {

namespace {

constexpr std::int64_t wall_agrees_ms = 1'000;
constexpr std::int64_t drift_one_in = 2'000; // the reading falls back so much, in case the exchange's clock is slower

/// So that no difference overflows, in nanoseconds either.
std::int64_t bounded_time(std::int64_t at_ms) {
  constexpr std::int64_t year_2200_ms = 7'258'118'400'000;
  return std::clamp<std::int64_t>(at_ms, 0, year_2200_ms);
}

} // namespace

std::int64_t feed_clock::exchange_ms(base::time_point now) const {
  const auto passed_ms = (now - read_at_) / std::chrono::milliseconds{1};
  return *read_ms_ + passed_ms - passed_ms / drift_one_in;
}

void feed_clock::set(std::int64_t at_ms, base::time_point received) {
  read_ms_ = bounded_time(at_ms);
  read_at_ = received;
  is_doubted_ = false;
}

void feed_clock::hear(std::int64_t at_ms, base::moment received) {
  const auto wall_ms = base::to_unix_ms(received.wall);
  const auto off_wall_ms = std::abs(bounded_time(at_ms) - wall_ms);
  const bool may_replace = !read_ms_ || (std::exchange(is_doubted_, false) &&
                                         std::abs(exchange_ms(received.steady) - wall_ms) > wall_agrees_ms);
  const auto ahead_ms = read_ms_ ? bounded_time(at_ms) - exchange_ms(received.steady) : 0;
  const bool is_quicker = ahead_ms > 0 && (ahead_ms <= ahead_max.count() || off_wall_ms <= wall_agrees_ms);
  if (is_quicker || (may_replace && off_wall_ms <= wall_error_max.count()))
    set(at_ms, received.steady);
}

std::chrono::milliseconds feed_clock::delay_of(std::int64_t at_ms, base::moment received) const {
  const auto wall_ms = base::to_unix_ms(received.wall);
  const std::chrono::milliseconds by_wall{wall_ms - bounded_time(at_ms)};
  if (!read_ms_)
    return std::chrono::abs(by_wall) > wall_error_max ? by_wall : std::chrono::milliseconds{};
  return std::chrono::milliseconds{exchange_ms(received.steady) - bounded_time(at_ms)};
}

} // namespace cafnode::gateway
