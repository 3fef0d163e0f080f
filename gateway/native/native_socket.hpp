#pragma once

#include "gateway/client_socket.hpp"

#include <memory>

namespace cafnode::gateway {

/// A WebSocket that speaks the native API: JSON-RPC 2.0, with batches.
[[nodiscard]] std::shared_ptr<client_socket> make_native_socket(std::shared_ptr<gateway_context> context);

} // namespace cafnode::gateway
