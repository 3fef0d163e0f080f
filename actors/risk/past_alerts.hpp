#pragma once

#include "actors/risk/alert_states.hpp"
#include "actors/risk/rule_book.hpp"

namespace cafnode::risk {

/// One alert for each target that is suspended because it rests on a state from the past.
[[nodiscard]] std::vector<alert_condition> suspended_targets(const rule_book& rules);

/// Those, and one for the state itself until a person has confirmed it.
[[nodiscard]] std::vector<alert_condition> past_alerts(const rule_book& rules);

} // namespace cafnode::risk
