#pragma once

#include "runtime/net/asio_types.hpp"
#include "runtime/net/link_stream.hpp"
#include "runtime/net/ws_session.hpp"

#include <functional>
#include <memory>

namespace cafnode::net {

/// Completes the handshake on a connection whose upgrade request has been read. The session keeps itself alive until
/// its socket closes, and calls `on_dropped` at that moment. Includes Beast: only for this folder's .cpp files.
[[nodiscard]] std::shared_ptr<ws_session> accept_websocket(basic_link_stream<stream_socket> stream, ws_upgrade upgrade,
                                                           std::function<void(ws_session*)> on_dropped);

} // namespace cafnode::net
