#pragma once

#include "sim/host/dialect.hpp"

namespace cafnode::sim::okx {

/// OKX v5 for swaps, futures and spot: REST and all sockets on one port.
[[nodiscard]] const venue& describe();

} // namespace cafnode::sim::okx
