#pragma once

#include "sim/host/dialect.hpp"

namespace cafnode::sim::bybit {

/// Bybit v5 for linear, inverse and spot: REST and all sockets on one port.
[[nodiscard]] const venue& describe();

} // namespace cafnode::sim::bybit
