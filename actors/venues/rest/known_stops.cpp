#include "actors/venues/rest/known_stops.hpp"

#include <algorithm>

namespace cafnode::venues::rest {

void known_stops::note(const stop_row& row) {
  const auto& stop = row.order;
  note_made(stop.instrument, row.made_id, stop.label);
  if (stop.state != order_state::untriggered || stop.label.empty()) {
    waiting_.erase(stop.label);
  } else if (const auto* known = find(stop.label); known == nullptr || known->updated_ms <= stop.updated_ms) {
    if (waiting_.size() >= stops_max)
      waiting_.clear();
    waiting_.insert_or_assign(stop.label, stop);
  }
}

void known_stops::note_made(const std::string& instrument, const std::string& order_id, const std::string& label) {
  if (order_id.empty() || label.empty())
    return;
  if (label_count_ >= stops_max) {
    labels_.clear();
    label_count_ = 0;
  }
  label_count_ += labels_[instrument].try_emplace(order_id, label).second ? 1U : 0U;
  waiting_.erase(label);
}

const order_report* known_stops::find(const std::string& label) const {
  const auto found = waiting_.find(label);
  return found == waiting_.end() ? nullptr : &found->second;
}

std::optional<order_report> known_stops::take_cancelled(const std::string& label, std::int64_t at_ms) {
  auto found = waiting_.extract(label);
  if (!found)
    return std::nullopt;
  auto& stop = found.mapped();
  stop.state = order_state::cancelled;
  stop.cancel_reason = to_string(cancel_cause::user);
  stop.updated_ms = std::max(stop.updated_ms, at_ms);
  return std::move(stop);
}

bool known_stops::find_label(const std::string& instrument, const std::string& order_id, std::string& to) const {
  const auto orders = labels_.find(instrument);
  if (orders == labels_.end() || !orders->second.contains(order_id))
    return false;
  to = orders->second.at(order_id);
  return true;
}

} // namespace cafnode::venues::rest
