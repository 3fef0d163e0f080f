#pragma once

#include "bench/report.hpp"

#include <cstddef>

namespace cafnode::bench {

/// test_request in to public/test out: a whole node with a login, beside bare Beast through the same SOCKS5 proxy.
[[nodiscard]] bench_case proxy_heartbeat_case(std::size_t rounds);

} // namespace cafnode::bench
