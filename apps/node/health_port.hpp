#pragma once

#include "runtime/net/http_server.hpp"

#include <cstdint>
#include <string>

namespace cafnode::node {

/// A small server for probes: no TLS, and any Host, since a probe names the pod or the balancer.
[[nodiscard]] net::http_server_options health_port_options(std::string address, std::uint16_t port);

/// Passes GET and HEAD of /livez and /readyz on to `api`, without headers or body, and tells only the verdict: the
/// reasons may name files and peers. Of the query it keeps `only` and `pool`.
[[nodiscard]] net::http_handler health_port_handler(net::http_handler api);

} // namespace cafnode::node
