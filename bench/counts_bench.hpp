#pragma once

#include "bench/report.hpp"

namespace cafnode::bench {

struct counts_options {
  std::size_t rounds = 21;
  std::string profiles; // a folder in which callgrind's files are kept; empty: none
};

/// Instructions, allocations, system calls and changes of thread in a real node under callgrind: for an order, its
/// answer and a heartbeat, each from the read to the write, and for all that an order causes.
[[nodiscard]] report run_counts(const counts_options& options);

} // namespace cafnode::bench
