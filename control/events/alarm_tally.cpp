#include "control/events/alarm_tally.hpp"

#include "control/generated/node.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace cafnode::control {

namespace {

/// In the order of the levels. They are stored under these names.
constexpr std::array<const char*, alarm_tally::levels.size()> tally_names{"alarm", "warning", "rollback"};

std::uint64_t acknowledged_through(const observe::event& acknowledgement) {
  for (const auto& each : acknowledgement.fields)
    if (const auto* number = std::get_if<std::uint64_t>(&each.value); number != nullptr && each.key == "through")
      return *number;
  return 0;
}

bool is_of_level(const observe::event& one, alarm_tally::level level) {
  if (level == alarm_tally::level::warning)
    return one.kind == "upkeep_failed" || one.kind == alert_failed;
  if (level == alarm_tally::level::rollback)
    return one.kind == "order_alarm" && one.cause.starts_with("the state was put back from a copy");
  return one.kind == "order_alarm" || one.kind == "position_differs" || one.kind == "private_stream_silent";
}

} // namespace

bool alarm_tally::counts(const observe::event& event) {
  return std::ranges::any_of(levels, [&event](level counted) { return is_of_level(event, counted); });
}

bool alarm_tally::take(const observe::event_ptr& event) {
  // An alarm that came while the acknowledgement was being made stays.
  if (event->kind == alarm_acknowledged && last_ && last_->seq <= acknowledged_through(*event)) {
    last_ = nullptr;
    count_ = 0;
    return true;
  }
  if (!is_of_level(*event, level_))
    return false;
  last_ = event;
  ++count_;
  return true;
}

void alarm_tally::recall(const observe::counted_event& earlier) {
  count_ += earlier.count;
  if (!last_)
    last_ = std::make_shared<const observe::event>(earlier.last);
}

std::optional<api::alarm_tally> alarm_tally::describe() const {
  if (!last_)
    return std::nullopt;
  return api::alarm_tally{.count = count_, .last = api::verbatim{to_json(*last_)}};
}

void standing_alarms::collect(const observe::event_log& events) {
  std::function<void()> listener;
  {
    const std::lock_guard guard{mutex_};
    for (const auto& event : events.since(last_seq_, observe::event_log_config{}.events_max).events) {
      last_seq_ = event->seq;
      for (auto& counted : tallies_)
        if (counted.take(event))
          listener = on_change_;
    }
  }
  if (listener)
    listener();
}

alarm_tally standing_alarms::tally(alarm_tally::level level, const observe::event_log& events) {
  collect(events);
  const std::lock_guard guard{mutex_};
  return tallies_.at(static_cast<std::size_t>(level));
}

observe::named_events standing_alarms::saved() const {
  const std::lock_guard guard{mutex_};
  observe::named_events events;
  for (std::size_t place = 0; place < tallies_.size(); ++place)
    if (const auto last = tallies_.at(place).last())
      events[tally_names.at(place)] = {tallies_.at(place).count(), *last};
  return events;
}

void standing_alarms::recall(const observe::named_events& saved) {
  const std::lock_guard guard{mutex_};
  for (std::size_t place = 0; place < tallies_.size(); ++place)
    if (const auto earlier = saved.find(tally_names.at(place)); earlier != saved.end())
      tallies_.at(place).recall(earlier->second);
}

void standing_alarms::on_change(std::function<void()> listener) {
  const std::lock_guard guard{mutex_};
  on_change_ = std::move(listener);
}

} // namespace cafnode::control
