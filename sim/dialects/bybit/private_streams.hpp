#pragma once

#include "sim/dialects/bybit/backend.hpp"

namespace cafnode::sim::bybit {

/// Whether /v5/private has such a topic.
[[nodiscard]] bool is_private_topic(std::string_view name);

/// Sends what has happened to the accounts to those of their sockets that subscribed: order, execution, position and
/// wallet.
void publish_private(host_services& host, backend& exchange);

} // namespace cafnode::sim::bybit
