#pragma once

#include "actors/session/connection_seat.hpp"
#include "runtime/host/io_engine.hpp"

namespace cafnode::session {

/// Makes the first thread of `engine` the trading thread, and seats each connection with a login there. Any other gets
/// the thread that has the fewest. The engine runs already, and outlives what runs there.
[[nodiscard]] seat_source seats_on(host::io_engine& engine);

} // namespace cafnode::session
