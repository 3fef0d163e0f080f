#pragma once

#include "bench/report.hpp"
#include "runtime/net/http_client.hpp"

#include <functional>

namespace cafnode::bench {

/// Posts `call` again and again over so many connections, each as soon as its last one is answered. Gives p50_us,
/// p99_us and per_s of those that were done, and how many `failed`. Throws where a connection breaks.
[[nodiscard]] figures write_load(const net::http_call& call, std::size_t in_flight, std::chrono::milliseconds lasts);

/// The body of a connection's next request, by the number of the connection and of the request, each from 0.
using body_maker = std::function<std::string(std::size_t connection, std::size_t request)>;

struct load_seat {
  net::http_call call;
  /// For any request whose answer has no revision; its figures say how many were `done`, too. Empty: `call` is posted.
  body_maker body_of{};
};

/// The same for each of `seats`. They take short turns, so that a host whose speed drifts slows all alike. Each has
/// `lasts` in all. `settle` is called after each turn, unless it is empty.
[[nodiscard]] std::vector<figures> load_in_turns(const std::vector<load_seat>& seats, std::size_t in_flight,
                                                 std::chrono::milliseconds lasts, std::chrono::milliseconds turn,
                                                 const std::function<void()>& settle = {});

} // namespace cafnode::bench
