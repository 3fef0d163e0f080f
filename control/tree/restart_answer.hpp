#pragma once

#include "control/control_actions.hpp"

namespace cafnode::control {

/// The kind of the event that an operator has asked for a restart.
inline constexpr std::string_view restart_asked = "restart_asked";

/// What a supervisor's answer to a replace_child means to the one who asked for `order`.
[[nodiscard]] base::result<restart_done, action_failure> outcome_of(const restart_command& wanted,
                                                                    const supervision::management_report& report);

} // namespace cafnode::control
