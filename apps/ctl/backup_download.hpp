#pragma once

#include "apps/ctl/commands.hpp"

#include <string>

namespace cafnode::ctl {

/// Has the node take a backup, and writes it to the open file `descriptor`, which faults call `name`. Gives
/// the reason why the node cannot write its history; empty: it can.
[[nodiscard]] base::result<std::string, ctl_fault> download_backup(const options& chosen, int descriptor,
                                                                   const std::string& name, bool with_history);

} // namespace cafnode::ctl
