#pragma once

#include "apps/ctl/setup/examined_host.hpp"

namespace cafnode::setup {

/// Looks for the configuration's node at its unix socket, and then at `named_socket` unless that is empty. If it runs,
/// `host` gets its process, its links and the exchanges in force, which a push may have changed.
[[nodiscard]] finding probe_node(examined_host& host, const std::string& named_socket = {});

} // namespace cafnode::setup
