#pragma once

#include "gateway/client_socket.hpp"

namespace cafnode::gateway {

/// The `position` notifications of one socket: one for each position of its key, or of its pools, that has changed
/// without a fill. A snapshot has the sizes, so without `resumes` only the uncertain positions are told at first.
[[nodiscard]] side_notices position_notices(client_socket& socket, bool resumes);

} // namespace cafnode::gateway
