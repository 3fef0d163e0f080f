#include "actors/venues/listing_state.hpp"

#include <algorithm>

namespace cafnode::venues {

void listing_state::begin(std::string_view client_id) {
  if (client_id_ == client_id && instruments_.size() <= instruments_max)
    return;
  client_id_ = client_id;
  timers_.clear();
  settings_ = {};
  trades_ = {};
  full_listing_asked_.reset();
  instruments_.clear();
}

void listing_state::use(std::string_view instrument) {
  if (!instrument.empty() && instruments_.size() <= instruments_max && !instruments_.contains(instrument))
    instruments_.emplace(instrument);
}

std::optional<std::set<std::string>> listing_state::instruments() const {
  if (!full_listing_asked_ || instruments_.size() > instruments_max)
    return std::nullopt;
  return std::set<std::string>{instruments_.begin(), instruments_.end()};
}

std::optional<base::time_point> listing_state::full_listing_asked() const {
  return full_listing_asked_;
}

bool listing_state::begin_full_listing(base::time_point now) {
  // Connections wait for a list of the whole account that is under way, since its answer names the instruments to
  // list singly. With too many instruments each connection needs a whole list of its own, so none waits.
  if (whole_begun_ && now < *whole_begun_ + whole_awaited && instruments_.size() <= instruments_max)
    return false;
  whole_begun_ = now;
  return true;
}

void listing_state::end_full_listing(base::time_point asked, bool has_succeeded) {
  if (whole_begun_ == asked)
    whole_begun_.reset();
  if (has_succeeded)
    full_listing_asked_ = std::max(full_listing_asked_.value_or(asked), asked);
}

} // namespace cafnode::venues
