#pragma once

#include "runtime/consensus/group/log_alarms.hpp"
#include "runtime/observe/event.hpp"

namespace cafnode::control {

/// The steps of a takeover by their names, each in microseconds after the master before was last heard.
[[nodiscard]] std::array<std::pair<std::string_view, std::int64_t>, 6> steps_of(const consensus::waterfall& steps);

/// Why that node stood for election, in a sentence.
[[nodiscard]] std::string_view cause_of(const consensus::election& won);

/// `role_changed`: its subject is this node. A takeover has its steps.
[[nodiscard]] observe::event to_event(const consensus::log_status& now, consensus::node_role before, bool is_takeover,
                                      base::moment at);

inline constexpr std::string_view cluster_alarm_kind = "cluster_alarm";

/// `cluster_alarm`: two logs under one cluster name, or a voter that lags; or the end of either.
[[nodiscard]] observe::event to_event(const consensus::log_alarm& alarm, base::moment at);

} // namespace cafnode::control
