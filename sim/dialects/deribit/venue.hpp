#pragma once

#include "sim/dialects/deribit/exchange.hpp"
#include "sim/host/dialect.hpp"

namespace cafnode::sim {

/// Deribit: JSON-RPC over one WebSocket and over HTTP.
[[nodiscard]] const venue& describe_deribit();

/// Its sessions, credits and feeds in front of other methods than its own, for tests. `market` outlives the dialect.
[[nodiscard]] dialect_factory deribit_over(exchange& market);

} // namespace cafnode::sim
