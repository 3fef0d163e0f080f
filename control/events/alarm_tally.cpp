#include "control/events/alarm_tally.hpp"

#include "control/generated/node.hpp"

#include <variant>

namespace cafnode::control {

namespace {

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

void alarm_tally::collect(const observe::event_log& events, base::time_point now) {
  for (const auto& each : events.since(last_seq_, observe::event_log_config{}.events_max).events) {
    last_seq_ = each->seq;
    // An alarm that came while the acknowledgement was being made stays.
    if (each->kind == alarm_acknowledged && last_ && last_->seq <= acknowledged_through(*each)) {
      last_ = nullptr;
      count_ = 0;
    } else if (is_of_level(*each, level_)) {
      expire(each->at.steady);
      last_ = each;
      ++count_;
    }
  }
  expire(now);
}

void alarm_tally::expire(base::time_point now) {
  if (last_ && now - last_->at.steady >= (level_ == level::rollback ? rollback_shown_for : shown_for)) {
    last_ = nullptr;
    count_ = 0;
  }
}

std::optional<api::alarm_tally> alarm_tally::describe() const {
  if (!last_)
    return std::nullopt;
  return api::alarm_tally{.count = count_, .last = api::verbatim{to_json(*last_)}};
}

} // namespace cafnode::control
