#pragma once

#include "supervisors/child_spec.hpp"

#include <string_view>

namespace cafnode::session {

/// Why every supervisor above a connection is one_for_one.
inline constexpr std::string_view connections_restart_alone =
    "one connection's restart would close the sockets of healthy ones, and the exchange could cancel their orders";

/// For a supervisor of connections. If it gave up, those that keep failing would close the sockets of all others, and
/// cancel their orders. So it pauses each by itself, briefly at first, since the budget may have gone to its siblings.
inline void pause_failing_connections(supervision::supervisor_flags& flags) {
  using namespace std::chrono_literals;
  flags.on_exhausted = supervision::exhausted::open_circuit;
  flags.circuit = {.open = {.first = 500ms, .cap = 30s, .jitter_percent = 50}, .healthy_after = 10s};
}

} // namespace cafnode::session
