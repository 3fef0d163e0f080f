#include "control/telemetry/telemetry.hpp"

#include "control/telemetry/severity.hpp"
#include "control/telemetry/to_event.hpp"
#include "runtime/base/deferred_work.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/observe/metric_names.hpp"

#include <utility>
#include <vector>

namespace cafnode::control {

namespace {

const observe::channel session_log{"session"};
const observe::channel supervisor_log{"supervision"};
const observe::channel config_log{"config"};
const observe::channel chaos_log{"chaos"};

/// Of one cycle of this thread. A node's telemetry outlives its threads.
thread_local std::vector<std::pair<telemetry*, session::notice>> deferred_notices;

observe::field_list line_of(const observe::event& happened) {
  auto fields = happened.fields;
  fields.push_back(observe::kv("actor", happened.subject));
  if (!happened.cause.empty())
    fields.push_back(observe::kv("cause", happened.cause));
  if (!happened.correlation.empty())
    fields.push_back(observe::kv("corr", happened.correlation));
  return fields;
}

} // namespace

telemetry::telemetry(std::shared_ptr<tree_view> tree, std::shared_ptr<observe::event_log> events,
                     observe::registry& metrics)
    : tree_{std::move(tree)},
      events_{std::move(events)},
      counts_{metrics},
      published_{metrics.counter_of(observe::metric::events_published)} {
  CAFNODE_INVARIANT(tree_ != nullptr && events_ != nullptr, "telemetry needs a tree and a log of events");
}

void telemetry::publish(const supervision::event& happened) {
  put_deferred();
  tree_->publish(happened);
  counts_.count(happened);
  // Many stalls at once must not push other alerts out of their queue.
  if (happened.what == supervision::transition::child_stalled &&
      tree_->stalls().stalled_children() <= stall_table::named_max)
    alert(to_event(happened));
  put(supervisor_log, severity_of(happened), to_event(happened));
}

void telemetry::publish(session::notice happened) {
  const bool can_wait = std::holds_alternative<session::fact::order_changed>(happened.what) ||
                        std::holds_alternative<session::fact::fill_seen>(happened.what);
  deferred_notices.emplace_back(this, std::move(happened));
  if (!can_wait)
    put_deferred();
  else if (deferred_notices.size() == 1)
    base::deferred_work::defer(put_deferred);
}

void telemetry::put_deferred() {
  for (auto& [sink, happened] : std::exchange(deferred_notices, {}))
    sink->put(std::move(happened));
}

void telemetry::put(session::notice happened) {
  counts_.count(happened);
  const auto severity = severity_of(happened);
  const bool needs_person = std::holds_alternative<session::fact::order_alarm>(happened.what) ||
                            std::holds_alternative<session::fact::position_differs>(happened.what) ||
                            std::holds_alternative<session::fact::private_stream_silent>(happened.what);
  auto event = session::to_event(std::move(happened));
  if (auto due = next_alarm_alert_.load();
      needs_person && event.at.steady >= due &&
      next_alarm_alert_.compare_exchange_strong(due, event.at.steady + alarm_alert_pause))
    alert(event);
  put(session_log, severity, std::move(event));
}

void telemetry::alert(observe::event happened) const {
  if (hooks_)
    hooks_(std::move(happened));
}

void telemetry::publish(const config_news& happened) {
  counts_.count(happened);
  put(config_log, severity_of(happened), to_event(happened));
}

void telemetry::publish(const faults::fault_view& fault, base::moment at) {
  put(chaos_log, severity_of(fault), to_event(fault, at));
}

void telemetry::put(const observe::channel& log, observe::level severity, observe::event happened) {
  if (observe::channel::enabled(severity))
    log.write(severity, happened.kind, line_of(happened));
  publish_beside_log(std::move(happened));
}

void telemetry::publish_beside_log(observe::event happened) {
  published_.increment();
  const bool is_alarm = alarms_ && alarm_tally::counts(happened);
  events_->publish(std::move(happened));
  if (is_alarm)
    alarms_->collect(*events_);
}

} // namespace cafnode::control
