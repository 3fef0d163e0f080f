#pragma once

#include "control/api_call.hpp"

namespace cafnode::control {

/// Both routes of a backup: checks who asks, and passes the request to `control_actions::backup`.
void post_backup(api_call& call);

} // namespace cafnode::control
