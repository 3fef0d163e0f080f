#include "actors/venues/rest/ping_watch.hpp"

namespace cafnode::venues::rest {

void ping_watch::pinged(lane on, base::time_point now, base::duration patience) {
  auto& one = lanes_.at(on);
  one.last_ping = now;
  if (!one.waits_since)
    one = {now, now, now + patience, 0};
}

std::optional<base::duration> ping_watch::ponged(lane on, base::time_point now) {
  if (on >= lanes_.size() || !lanes_[on].last_ping)
    return std::nullopt;
  auto& one = lanes_[on];
  const auto since = one.waits_since.value_or(*one.last_ping);
  one.waits_since.reset();
  return now - since;
}

std::optional<base::time_point> ping_watch::next_due() const {
  std::optional<base::time_point> due;
  for (const auto& one : lanes_)
    if (one.waits_since && (!due || one.due < *due))
      due = one.due;
  return due;
}

std::optional<lane> ping_watch::silent_lane(base::time_point now) {
  for (std::size_t i = 0; i < lanes_.size(); ++i) {
    auto& one = lanes_[i];
    if (!one.waits_since || now < one.due)
      continue;
    const bool was_awake = now - one.due < base::duration{grace} / 2;
    if ((one.graces > 0 && was_awake) || one.graces >= graces_max)
      return static_cast<lane>(i);
    ++one.graces;
    one.due = now + grace;
  }
  return std::nullopt;
}

} // namespace cafnode::venues::rest
