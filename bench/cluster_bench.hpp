#pragma once

#include "bench/report.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::bench {

struct cluster_options {
  std::vector<std::string> cases;              // empty: all
  std::size_t asks = 20'000;                   // and twenty times as many messages
  std::size_t rounds = 100;                    // kills, and as many freezes
  std::size_t idle_seconds = 20;               // in which nobody is to fall silent
  std::vector<std::size_t> nodes{3, 5, 9, 15}; // of growth
  std::string otp_source = "bench/cluster_otp.erl";
  std::vector<std::uint16_t> beats{}; // ports, the own one first: be the process that is killed, and nothing else

  [[nodiscard]] bool wants(const std::string& name) const {
    return cases.empty() || std::ranges::count(cases, name) != 0;
  }
};

/// Only while the caller has no other thread.
[[nodiscard]] report run_cluster(const cluster_options& options);

/// detection_bench.cpp: how soon two observers notice that a process was killed or stands still, and how often they
/// err.
void add_detection(report& out, const cluster_options& options);

/// Sends heartbeats until somebody ends it.
[[noreturn]] void be_a_node(const std::vector<std::uint16_t>& ports);

} // namespace cafnode::bench
