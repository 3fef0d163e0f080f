#pragma once

#include "control/dashboard/dashboard_service.hpp"
#include "runtime/net/ws_session.hpp"

#include <memory>
#include <string>

namespace cafnode::control {

/// Speaks the protocol of /api/v1/stream with one client: sends `hello`, subscribes it to the dashboard, and reads its
/// `subscribe` and `unsubscribe` messages. A message that is no JSON object closes the socket.
[[nodiscard]] std::shared_ptr<net::ws_session_handler> make_stream_client(std::weak_ptr<dashboard_service> service,
                                                                          std::string hello);

} // namespace cafnode::control
