#pragma once

#include "apps/node/control.hpp"
#include "apps/node/ending_bell.hpp"
#include "runtime/host/actor_host.hpp"

#include <atomic>
#include <chrono>
#include <functional>

namespace cafnode::node {

struct node_sight;

/// A node that is up. `control` ends before `host` does.
struct service_parts {
  host::actor_host& host;
  caf::actor root;
  control_server& control;
  node_sight& sight;
  const std::atomic<std::chrono::milliseconds>& drain;
};

/// The main thread's life while the node serves: calls `reload` for each SIGHUP, and returns why the node must end.
/// The node's watchdog runs for that time.
///
/// A service manager at $NOTIFY_SOCKET hears READY, STATUS, RELOADING and STOPPING. It hears WATCHDOG only after a
/// probe has passed the control thread, the root supervisor and every I/O thread.
[[nodiscard]] news serve_until_end(const service_parts& node, ending_bell& bell, const std::function<void()>& reload);

/// Blocks the main thread for at most `within`. Gives how long it has waited.
std::chrono::milliseconds wait_while(const std::function<bool()>& is_busy, std::chrono::milliseconds within);

} // namespace cafnode::node
