#include "control/telemetry/to_event.hpp"

#include "control/api_value.hpp"
#include "runtime/observe/generated/event_fields.hpp"
#include "runtime/observe/timestamp.hpp"
#include "supervisors/restart_record.hpp"
#include "supervisors/words.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control {

namespace {

using supervision::transition;

constexpr std::size_t targets_named = 16; // of a fault, which may have struck thousands

bool has_reason(transition what) {
  switch (what) {
  case transition::child_start_failed:
  case transition::child_ended:
  case transition::child_stopped:
  case transition::child_killed:
  case transition::child_stalled:
  case transition::child_fenced:
  case transition::restart_scheduled:
  case transition::restart_completed:
  case transition::budget_exhausted:
  case transition::circuit_opened:
  case transition::intensity_exceeded:
  case transition::supervisor_stopped:
  case transition::change_undone:
    return true;
  default:
    return false;
  }
}

/// It is the supervisor that gives up, because of a child.
std::string subject_of(const supervision::event& happened) {
  const bool is_own = happened.child.empty() || happened.what == transition::intensity_exceeded;
  return is_own ? happened.supervisor : happened.supervisor + "/" + happened.child;
}

event_fields::supervisor_fields supervisor_fields_of(const supervision::event& happened) {
  return {.supervisor = happened.supervisor,
          .strategy = to_string(happened.strategy),
          .children = happened.children,
          .restarts_in_window = happened.restarts_in_window,
          .restarts_allowed = happened.intensity,
          .window_ms = happened.period.count()};
}

event_fields::child_fields child_fields_of(const supervision::event& happened) {
  const bool shows_circuit =
      happened.circuit != supervision::circuit_state::closed || happened.what == transition::circuit_closed;
  return {.base = supervisor_fields_of(happened),
          .child = happened.child,
          .type = to_string(happened.type),
          .state = to_string(happened.state),
          .incarnation = happened.incarnation,
          .restarts = happened.restarts_total,
          .circuit = api::only_if(shows_circuit, to_string(happened.circuit))};
}

observe::field_list fields_of(const supervision::event& happened) {
  const auto what = happened.what;
  const auto reason = process::to_string(happened.reason);
  if (const auto& record = happened.record)
    return event_fields::restart_completed{.base = child_fields_of(happened),
                                           .reason = reason,
                                           .failed_incarnation = record->incarnation,
                                           .failed_at = observe::to_rfc3339(record->failed_at.wall),
                                           .restarted = record->restarted_count,
                                           .attempts = record->attempts,
                                           .joined = record->joined,
                                           .away_ms = record->away.count()};
  if (happened.child.empty())
    return event_fields::supervisor_started{.base = supervisor_fields_of(happened),
                                            .reason = api::only_if(has_reason(what), reason)};
  if (!has_reason(what))
    return event_fields::child_started{.base = child_fields_of(happened),
                                       .ready = api::only_if(what == transition::child_started, happened.ready)};
  const bool waits = what == transition::restart_scheduled || what == transition::circuit_opened;
  return event_fields::child_ended{
      .base = child_fields_of(happened), .reason = reason, .delay_ms = api::only_if(waits, happened.delay.count())};
}

} // namespace

observe::event to_event(const supervision::event& happened) {
  observe::event event;
  event.at = happened.at;
  event.kind = to_string(happened.what);
  event.subject = subject_of(happened);
  event.fields = fields_of(happened);
  if (happened.record)
    event.cause = supervision::to_text(*happened.record);
  else if (has_reason(happened.what) || happened.what == transition::child_changed)
    event.cause = happened.reason_text;
  return event;
}

observe::event to_event(const config_news& happened) {
  observe::event event;
  event.at = happened.at;
  event.kind = config_kinds.at(static_cast<std::size_t>(happened.what));
  event.subject = happened.region;
  event.cause = happened.cause;
  event.correlation = fmt::format("config-{}", happened.version);
  event.fields = happened.fields;
  return event;
}

observe::event to_event(const faults::fault_view& fault, base::moment at) {
  using faults::fault_state;
  observe::event event;
  event.at = at;
  event.kind = fault_event_kinds.at(fault.state == fault_state::healed ? 1 : fault.state == fault_state::stuck ? 2 : 0);
  event.subject = fault.targets.size() == 1 ? fault.targets.front() : fault.target;
  event.cause = fault.text;
  event.correlation = fmt::format("fault-{}", fault.id);
  const auto named = std::min(fault.targets.size(), targets_named);
  event.fields = event_fields::fault_began{
      .type = fault.type,
      .run = fault.run,
      .struck = fault.targets.size(),
      .targets = fmt::format("{}", fmt::join(fault.targets.data(), fault.targets.data() + named, " "))};
  return event;
}

} // namespace cafnode::control
