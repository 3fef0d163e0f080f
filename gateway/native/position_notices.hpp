#pragma once

#include "actors/orders/order_stream.hpp"
#include "gateway/client_socket.hpp"

namespace cafnode::gateway {

/// The `position` notifications of one socket: one for each position of its key, or of its pools, that has changed
/// without a fill. A snapshot has the sizes, so without `resumes` only the uncertain positions are told at first.
[[nodiscard]] side_notices position_notices(client_socket& socket, bool resumes);

/// The position after that fill. The event of an order without a key has only the sum of its fills.
[[nodiscard]] base::numeric position_after(gateway_context& context, const orders::order_event& event);

} // namespace cafnode::gateway
