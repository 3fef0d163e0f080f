#include "control/tree/tree_json.hpp"

#include "control/generated/tree.hpp"
#include "supervisors/words.hpp"

#include <algorithm>

namespace cafnode::control {

namespace {

std::int64_t milliseconds_between(base::time_point from, base::time_point to) {
  return std::max<std::int64_t>(0, std::chrono::duration_cast<std::chrono::milliseconds>(to - from).count());
}

} // namespace

api::tree_row describe_tree_row(const tree_row& row, base::moment now) {
  const bool supervises = row.type == supervision::child_type::supervisor;
  const bool runs = row.state == supervision::child_state::running;
  const bool waits = row.state == supervision::child_state::waiting;
  std::optional<api::actor_end> last_end;
  if (!row.reason_text.empty())
    last_end = api::actor_end{.reason = process::to_string(row.reason), .text = row.reason_text};
  std::optional<api::restart_backoff> backoff;
  if (row.backoff)
    backoff = api::restart_backoff{.first_ms = row.backoff->first.count(),
                                   .cap_ms = row.backoff->cap.count(),
                                   .jitter_percent = row.backoff->jitter_percent};
  return {.path = row.path,
          .type = to_string(row.type),
          .state = to_string(row.state),
          .since = row.since.wall,
          .in_state_ms = milliseconds_between(row.since.steady, now.steady),
          .incarnation = row.incarnation,
          .restarts = row.restarts_total,
          .strategy = api::only_if(supervises, to_string(row.strategy)),
          .children = api::only_if(supervises, row.children),
          .restarts_in_window = api::only_if(supervises, row.restarts_in_window),
          .restarts_allowed = api::only_if(supervises, row.intensity),
          .window_ms = api::only_if(supervises, row.period.count()),
          .backoff = backoff,
          .gave_up = api::only_if(supervises, row.gave_up),
          .ready = api::only_if(runs && !row.child.empty(), row.ready),
          .restart_in_ms = waits ? std::optional{milliseconds_between(now.steady, row.due)} : std::nullopt,
          .circuit = to_string(row.circuit),
          .exhausted = row.exhausted,
          .stalled = row.stalled,
          .fenced = row.fenced,
          .zombies = row.zombies,
          .mailbox = row.mailbox,
          .fault = api::unless_empty(row.fault),
          .last_end = last_end};
}

api::restart_record describe_record(const kept_record& kept) {
  const auto& record = kept.record;
  return {.supervisor = kept.supervisor,
          .child = record.child,
          .incarnation = record.incarnation,
          .failed_at = record.failed_at.wall,
          .reason = process::to_string(record.why.code),
          .reason_text = record.why.text,
          .restarted = record.restarted,
          .restarted_count = record.restarted_count,
          .attempts = record.attempts,
          .joined = record.joined,
          .away_ms = record.away.count(),
          .text = supervision::to_text(record)};
}

} // namespace cafnode::control
