#pragma once

#include "apps/ctl/show.hpp"

namespace cafnode::ctl {

/// Follows a rollout to its end, with a line on standard error for each stage. `report` is the node's answer to the
/// apply; the result is the final one.
[[nodiscard]] answer await_rollout(const options& chosen, value report);

} // namespace cafnode::ctl
