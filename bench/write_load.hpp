#pragma once

#include "bench/report.hpp"
#include "runtime/net/http_client.hpp"

namespace cafnode::bench {

/// Posts `call` again and again over so many connections, each as soon as its last one is answered. Gives p50_us,
/// p99_us and per_s of those that were done, and how many `failed`. Throws where a connection breaks.
[[nodiscard]] figures write_load(const net::http_call& call, std::size_t in_flight, std::chrono::milliseconds lasts);

} // namespace cafnode::bench
