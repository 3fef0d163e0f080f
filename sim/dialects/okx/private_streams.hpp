#pragma once

#include "sim/dialects/okx/session.hpp"

namespace cafnode::sim::okx {

/// Whether a channel needs a login.
[[nodiscard]] inline bool is_private_channel(std::string_view name) {
  return name == "orders" || name == "orders-algo" || name == "positions" || name == "account";
}

/// What follows a subscription to positions or account. Orders have no snapshot.
void send_snapshot(host_services& host, backend& exchange, client& to, const subscription& wanted);

/// Sends what has happened to the accounts to those of their sockets that subscribed.
void publish_private(host_services& host, backend& exchange);

} // namespace cafnode::sim::okx
