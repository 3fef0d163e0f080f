#pragma once

#include "bench/report.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace cafnode::bench {

struct egress_options {
  std::vector<std::string> cases{"heartbeat", "proxy_killed", "choose"};
  std::size_t rounds = 20'000; // of heartbeat and of choose
  std::size_t kills = 100;
};

/// What a proxy costs a heartbeat, how soon the connections of a killed one are live again, and what a choice takes.
[[nodiscard]] report run_egress(const egress_options& options);

} // namespace cafnode::bench
