#pragma once

#include "supervisors/child_spec.hpp"

namespace cafnode::session {

/// For a supervisor of connections. If it gave up, those that keep failing would close the sockets of all others, and
/// cancel their orders. So it pauses each by itself, briefly at first, since the budget may have gone to its siblings.
inline void pause_failing_connections(supervision::supervisor_flags& flags) {
  using namespace std::chrono_literals;
  flags.on_exhausted = supervision::exhausted::open_circuit;
  flags.circuit = {.open = {.first = 500ms, .cap = 30s, .jitter_percent = 50}, .healthy_after = 10s};
}

} // namespace cafnode::session
