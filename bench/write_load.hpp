#pragma once

#include "bench/report.hpp"
#include "runtime/net/http_client.hpp"

#include <functional>

namespace cafnode::bench {

/// Posts `call` again and again over so many connections, each as soon as its last one is answered. Gives p50_us,
/// p99_us and per_s of those that were done, and how many `failed`. Throws where a connection breaks.
[[nodiscard]] figures write_load(const net::http_call& call, std::size_t in_flight, std::chrono::milliseconds lasts);

/// The same with one in flight, for each of `calls`. They take short turns, so that a host whose speed drifts slows all
/// alike. Each writes for `lasts` in all.
[[nodiscard]] std::vector<figures> write_in_turns(const std::vector<net::http_call>& calls,
                                                  std::chrono::milliseconds lasts);

/// The body of a connection's next request, by the number of the connection and of the request, each from 0.
using body_maker = std::function<std::string(std::size_t connection, std::size_t request)>;

/// The same for any request whose answer has no revision. It gives how many were `done`, too.
[[nodiscard]] figures request_load(const net::http_call& call, const body_maker& body_of, std::size_t in_flight,
                                   std::chrono::milliseconds lasts);

} // namespace cafnode::bench
