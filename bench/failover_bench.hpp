#pragma once

#include "bench/report.hpp"

namespace cafnode::bench {

struct failover_options {
  std::vector<std::string> cases{"sigkill", "sigstop", "partition",   "continents",  "commit",
                                 "idle",    "busy",    "etcd_commit", "etcd_sigkill"};
  std::size_t rounds = 100;        // a fifth of them between continents
  std::size_t idle_seconds = 20;   // in which nobody is to take over
  std::string folder = "/var/tmp"; // on the disk that is to be measured
  bool without_etcd = false;
};

/// How soon another of three real nodes acts, and what a commit takes, beside etcd where that is installed.
[[nodiscard]] report run_failover(const failover_options& options);

} // namespace cafnode::bench
