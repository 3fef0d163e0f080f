#pragma once

#include "apps/ctl/commands.hpp"

#include <string>

namespace cafnode::ctl {

/// Acknowledges the alarms of every node that is heard, and prints them. Fails if one of these did not answer.
[[nodiscard]] exit_code acknowledge_alarms(const options& chosen, const std::string& why);

} // namespace cafnode::ctl
