#include "runtime/cluster/beats/silence.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::cluster {

namespace {

constexpr std::uint64_t round_trip_max_us = 10'000'000;
constexpr std::int64_t fades_over = 4096; // heartbeats
constexpr std::int64_t outage = 4;        // usual limits: so long a gap says nothing of jitter

} // namespace

bool silence::hear(const beat& what, std::uint64_t now_us) noexcept {
  if (what.number <= last_)
    return false;
  const bool has_queued = round_trip_us_ != 0 && quiet_.count() == 0;
  if (has_heard() &&
      quiet_ <
          outage * std::max(least_, every_ * static_cast<std::int64_t>(
                                                 beats_missed))) // before the first one there was no gap, only nobody
    longest_ = std::max(std::min(quiet_ - span_ - every_, 3 * limit()), longest_ - longest_ / fades_over);
  last_ = what.number;
  quiet_ = before_heard_ = {};
  every_ = microseconds{std::clamp<std::uint64_t>(what.every_us, 500, 100'000)};
  its_least_ = microseconds{std::min<std::uint64_t>(what.least_us, limit_max.count())};
  echo_us_ = what.sent_us;
  heard_us_ = now_us;
  const auto way = now_us - what.echo_us - what.held_us;
  if (what.echo_us != 0 && way < round_trip_max_us && !has_queued) {
    // What lay unread while either end stood still must not look like a long way: leases are sized by it.
    const auto fresh = static_cast<std::uint32_t>(std::max<std::uint64_t>(way, 1));
    round_trip_us_ =
        round_trip_us_ == 0 ? fresh : (7 * round_trip_us_ + std::min(fresh, 2 * round_trip_us_ + 2000)) / 8;
  }
  return true;
}

void silence::tick(microseconds span, std::uint64_t now_us) noexcept {
  const auto age_us = now_us > heard_us_ ? now_us - heard_us_ : 1;
  if (quiet_.count() == 0 && std::cmp_less(age_us, span.count()))
    before_heard_ = span - microseconds{age_us};
  quiet_ = std::min(quiet_ + span, 2 * limit_max);
  span_ = span;
}

silence::microseconds silence::limit() const noexcept {
  const auto usual = std::max({least_, its_least_, every_ * static_cast<std::int64_t>(beats_missed)});
  return std::clamp(every_ + longest_ * 3 / 2, usual, limit_max);
}

} // namespace cafnode::cluster
