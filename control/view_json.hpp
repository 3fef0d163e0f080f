#pragma once

#include "control/node_views.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace cafnode::control {

namespace api {
struct connection;
} // namespace api

/// What the node is like as a whole, worst first: `draining`, `starting`, `degraded` (the status says why), `ok`.
enum class node_health : std::uint8_t { ok, degraded, starting, draining };

[[nodiscard]] std::string_view to_string(node_health value) noexcept;
[[nodiscard]] node_health health_of(const node_views& views);

/// Why no connection takes a new order, whatever its exchange says; empty: they do.
[[nodiscard]] std::string why_no_orders(const node_views& views);

struct node_verdict {
  node_health health;
  std::vector<std::string> why; // what is wrong, in sentences
};

[[nodiscard]] node_verdict verdict_of(const node_views& views);

/// The body of /api/v1/status.
[[nodiscard]] std::string status_json(const node_views& views);

/// One connection, as in /api/v1/connections/NAME. `proxies` has the ids of proxies by connection.
[[nodiscard]] api::connection describe_connection(const session::connection_record& record, base::moment now,
                                                  const std::map<std::string, std::string>& proxies = {});

} // namespace cafnode::control
