#include "control/events/event_kinds.hpp"

#include "actors/egress/views.hpp"
#include "actors/pool/state/pool_news.hpp"
#include "actors/risk/host_alerts.hpp"
#include "actors/risk/rule_book.hpp"
#include "actors/session/notice.hpp"
#include "control/cluster/role_event.hpp"
#include "control/events/alarm_tally.hpp"
#include "control/push/config_news.hpp"
#include "control/rollout/event_kinds.hpp"
#include "control/telemetry/telemetry.hpp"
#include "control/telemetry/to_event.hpp"
#include "control/tree/restart_answer.hpp"
#include "supervisors/words.hpp"

#include <algorithm>
#include <limits>
#include <set>

namespace cafnode::control {

namespace {

std::set<std::string, std::less<>> known_kinds() {
  std::set<std::string, std::less<>> kinds(session::fact::kinds.begin(), session::fact::kinds.end());
  for (int number = 0; number <= static_cast<int>(supervision::transition::change_undone); ++number)
    kinds.emplace(supervision::to_string(static_cast<supervision::transition>(number)));
  kinds.insert(config_kinds.begin(), config_kinds.end());
  kinds.insert(rollout::event_kinds.begin(), rollout::event_kinds.end());
  kinds.insert(fault_event_kinds.begin(), fault_event_kinds.end());
  kinds.insert(pool::happened::kinds.begin(), pool::happened::kinds.end());
  kinds.insert(risk::happened::kinds.begin(), risk::happened::kinds.end());
  kinds.insert(risk::happened::host_alerts.begin(), risk::happened::host_alerts.end());
  kinds.insert(egress::happened::kinds.begin(), egress::happened::kinds.end());
  kinds.emplace(telemetry::log_failing);
  kinds.emplace(telemetry::journal_alarm);
  kinds.emplace(telemetry::node_changed);
  kinds.emplace(telemetry::role_changed);
  kinds.emplace(cluster_alarm_kind);
  kinds.emplace(restart_asked);
  kinds.emplace(alarm_acknowledged);
  kinds.emplace(alert_failed);
  kinds.emplace(login_refused);
  return kinds;
}

std::vector<observe::event_ptr> all_of(const observe::event_log& log) {
  return log.since(0, std::numeric_limits<std::size_t>::max()).events;
}

} // namespace

std::vector<std::string> event_kinds(const observe::event_log& log) {
  auto kinds = known_kinds();
  for (const auto& each : all_of(log))
    if (!kinds.contains(each->kind))
      kinds.insert(each->kind);
  return {kinds.begin(), kinds.end()};
}

bool is_event_kind(const observe::event_log& log, std::string_view kind) {
  static const auto known = known_kinds();
  return known.contains(kind) ||
         std::ranges::any_of(all_of(log), [kind](const auto& each) { return each->kind == kind; });
}

} // namespace cafnode::control
