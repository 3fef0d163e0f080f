#pragma once

#include <string_view>

namespace cafnode::session {

/// Why every supervisor above a connection is one_for_one.
inline constexpr std::string_view connections_restart_alone =
    "one connection's restart would close the sockets of healthy ones, and the exchange could cancel their orders";

} // namespace cafnode::session
