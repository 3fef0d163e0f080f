#pragma once

#include <functional>
#include <string>
#include <sys/types.h>
#include <vector>

namespace cafnode::net {

/// Where the node of caf-node.service has its socket.
inline constexpr const char* service_socket_folder = "/run/caf-node/control";

/// Where nodes of a user put their control sockets, the best place first: `control` in $RUNTIME_DIRECTORY (systemd),
/// `caf-node` in $XDG_RUNTIME_DIR, /tmp/caf-node-UID. The first two only where the variable names a folder that is the
/// user's. Last come /run/user/UID/caf-node and the service's folder, be they there or not, for those who lack the
/// variables. A node takes the first of all; who looks for one looks at each. `look_up` is std::getenv, or a test's
/// own.
[[nodiscard]] std::vector<std::string> control_socket_folders(const std::function<const char*(const char*)>& look_up,
                                                              uid_t user);

/// Where nodes of a user keep what has to outlive the process, and what no copy of a disk may have. The best place is
/// first: $RUNTIME_DIRECTORY, `caf-node` in $XDG_RUNTIME_DIR, `caf-node` in /run/user/UID, /dev/shm/caf-node-UID. The
/// first three only where the folder that is named is the user's.
[[nodiscard]] std::vector<std::string> counter_folders(const std::function<const char*(const char*)>& look_up,
                                                       uid_t user);

} // namespace cafnode::net
