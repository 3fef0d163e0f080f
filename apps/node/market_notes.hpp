#pragma once

#include "conf/node_config.hpp"

#include <optional>
#include <string>

namespace cafnode::orders {
class order_records;
} // namespace cafnode::orders

// Positions are kept by the names of an exchange entry, a connection and an instrument, and Bybit's `BTCUSDT` names
// both a contract and a spot pair. So the journal notes in which market each connection trades. Any thread.

namespace cafnode::node {

/// Call it when this configuration begins to run.
void note_markets(orders::order_records& records, const conf::node_config& config);

/// The conf::market_text with which that pool or connection last ran here; empty: none is noted.
[[nodiscard]] std::string noted_market_of(const orders::order_records& records, const std::string& connection);

/// Why `wanted` would take a position of one of the node's own connections to another market; none: it would not.
[[nodiscard]] std::optional<std::string> why_positions_would_mix(const orders::order_records& records,
                                                                 const conf::node_config& wanted);

/// Why a start with `wanted` could do that to a pool, whose positions are not known before the log is read.
[[nodiscard]] std::optional<std::string> why_pools_could_mix(const orders::order_records& records,
                                                             const conf::node_config& wanted);

} // namespace cafnode::node
