#include "chaos/world/timeline.hpp"

#include "runtime/base/invariant.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace cafnode::chaos {

namespace {

std::int64_t micros(base::time_point at) {
  return std::chrono::duration_cast<std::chrono::microseconds>(at.time_since_epoch()).count();
}

} // namespace

timeline::timeline(base::moment start, base::turn_order order) : agenda_{start}, order_{std::move(order)} {
  add(*this);
}

void timeline::pass_to(base::time_point end) {
  for (auto due = first_due(); due <= end; due = run_moment())
    turn_all(std::max(due, now()));
  turn_all(end);
}

life_trail timeline::trail() const {
  auto whole = trail_;
  whole.end(micros(now()));
  return whole;
}

base::time_point timeline::first_due() {
  dues_.clear();
  for (auto* each : parties_)
    dues_.push_back(each->next_due());
  return std::ranges::min(dues_);
}

void timeline::turn_all(base::time_point at) {
  for (auto* each : parties_)
    each->turn_clocks(at);
}

/// Until nobody has anything to do at this moment: what one does may be due at once for another. Gives the next one.
base::time_point timeline::run_moment() {
  for (std::size_t turns = 0;; ++turns) {
    CAFNODE_INVARIANT(turns < turns_max, "a virtual world never comes to rest");
    due_.clear();
    for (std::size_t place = 0; place < parties_.size(); ++place)
      if (dues_[place] <= now())
        due_.push_back(place);
    const auto next = due_[order_.next(due_, [](std::size_t place) { return std::uint64_t{place}; })];
    trail_.step(micros(now()), next, due_.size());
    parties_[next]->run_due();
    if (const auto first = first_due(); first > now())
      return first;
  }
}

} // namespace cafnode::chaos
