#pragma once

#include <cstdint>
#include <string>
#include <string_view>

/// The keys of a WebSocket's handshake and frames (RFC 6455, 4 and 5.3). Any thread.
namespace cafnode::net {

/// A new Sec-WebSocket-Key.
[[nodiscard]] std::string draw_ws_key();

/// The Sec-WebSocket-Accept that answers `key`.
[[nodiscard]] std::string ws_accept_of(std::string_view key);

/// A masking key that nobody can predict.
[[nodiscard]] std::uint32_t draw_ws_mask();

} // namespace cafnode::net
