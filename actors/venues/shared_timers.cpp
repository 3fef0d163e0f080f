#include "actors/venues/shared_timers.hpp"

#include <utility>

namespace cafnode::venues {

void shared_timers::clear() {
  states_.clear();
}

void shared_timers::asking(const std::string& instrument, base::time_point now, base::time_point forget_before) {
  if (states_.size() >= instruments_max)
    std::erase_if(states_, [forget_before](const auto& each) { return each.second.asked < forget_before; });
  if (states_.size() < instruments_max || states_.contains(instrument))
    states_[instrument].asked = now;
}

void shared_timers::confirm(renewal done) {
  const auto found = states_.find(done.deadline.instrument);
  if (found != states_.end() && (!found->second.confirmed || found->second.confirmed->asked < done.asked))
    found->second.confirmed = std::move(done);
}

shared_timers::state shared_timers::of(const std::string& instrument) const {
  const auto found = states_.find(instrument);
  return found == states_.end() ? state{} : found->second;
}

} // namespace cafnode::venues
