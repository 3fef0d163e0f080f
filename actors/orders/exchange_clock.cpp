#include "actors/orders/exchange_clock.hpp"

#include "runtime/base/points.hpp"

#include <chrono>

namespace cafnode::orders {

namespace {

/// Clocks run apart by some ms in that time: what was heard before is worth no more than what is heard then.
constexpr std::chrono::minutes good_for{1};

/// No answer is on its way for longer: the clock was set back, or was wrong before. If it only lay unread that long,
/// the next one puts it right, and until then orders are refused rather than valid for too long.
constexpr std::int64_t late_max_ms = 10'000;

/// More than clocks run apart while an answer is good, and than they are rounded.
constexpr std::int64_t step_min_ms = 100;

/// A step that all connections are told of: more than the servers of one exchange differ.
constexpr std::int64_t shared_step_min_ms = 500;

std::int64_t steady_ms(base::time_point at) noexcept {
  return std::chrono::floor<std::chrono::milliseconds>(at.time_since_epoch()).count();
}

} // namespace

void exchange_clock::heard(std::int64_t exchange_ms, base::time_point at, std::optional<base::time_point> asked) {
  const auto lead_ms = exchange_ms - steady_ms(at);
  if (lead_ms_ && asked && *asked < set_back_ && lead_ms > *lead_ms_ + step_min_ms)
    return; // it may be dated before the step
  // The exchange has read its clock after it was asked.
  const bool was_set_back = lead_ms_ && asked && exchange_ms + step_min_ms < steady_ms(*asked) + *lead_ms_ &&
                            !CAFNODE_MUTANT(clock_step_taken_for_delay);
  if (!was_set_back && lead_ms_ && lead_ms < *lead_ms_ && *lead_ms_ - lead_ms <= late_max_ms &&
      at - learned_ < good_for)
    return; // this answer was longer on its way, or lay unread
  lead_ms_ = lead_ms;
  learned_ = at;
  if (was_set_back)
    set_back_ = at;
}

std::int64_t exchange_clock::ms(base::moment at) const {
  return lead_ms_ ? steady_ms(at.steady) + *lead_ms_ : base::to_unix_ms(at.wall);
}

bool clock_step_finder::shows_step_back(const clock_reading& reading) {
  const auto least_ms = reading.exchange_ms - steady_ms(reading.read);
  const auto most_ms = reading.exchange_ms - steady_ms(reading.asked);
  const auto is_ahead = [&] { return least_ms > lead_ms_.load(std::memory_order_relaxed) + step_min_ms; };
  const auto is_behind = [&] { return most_ms + shared_step_min_ms < lead_ms_.load(std::memory_order_relaxed); };
  if (!is_ahead() && !is_behind())
    return false;
  const std::lock_guard guard{mutex_};
  // What was asked before a change may be dated before it.
  const bool is_step = is_behind() && reading.asked >= changed_;
  if (is_step || (is_ahead() && reading.asked >= set_back_)) {
    lead_ms_.store(least_ms, std::memory_order_relaxed);
    changed_ = reading.read;
  }
  if (is_step)
    set_back_ = reading.read;
  return is_step;
}

} // namespace cafnode::orders
