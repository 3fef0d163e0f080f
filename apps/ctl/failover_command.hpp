#pragma once

#include "apps/ctl/commands.hpp"

namespace cafnode::ctl {

[[nodiscard]] exit_code list_failovers(const options& chosen);

} // namespace cafnode::ctl
