#pragma once

#include "sim/host/dialect.hpp"

namespace cafnode::sim::binance {

/// Binance's USD-M futures: REST, the order socket, and user, public and market streams.
[[nodiscard]] const venue& describe();

} // namespace cafnode::sim::binance
