#pragma once

#include "bench/report.hpp"

#include <cstddef>

namespace cafnode::bench {

struct dashboard_options {
  std::size_t changes = 200;   // of the master
  std::size_t rounds = 30'000; // heartbeats in each of twelve blocks
};

/// The page's size, how soon a change of role is at a viewer's socket, and what viewers cost the heartbeat; all on real
/// caf-node processes from this program's folder.
[[nodiscard]] report run_dashboard(const dashboard_options& options);

} // namespace cafnode::bench
