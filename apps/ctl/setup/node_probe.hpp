#pragma once

#include "apps/ctl/setup/examined_host.hpp"

namespace cafnode::setup {

/// Looks for the configuration's node at its unix socket. If it runs, `host` gets its process, its links and the
/// exchanges in force, which a push may have changed. Waits for two requests at most.
[[nodiscard]] finding probe_node(examined_host& host);

} // namespace cafnode::setup
