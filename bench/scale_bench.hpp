#pragma once

#include "bench/report.hpp"

#include <cstdint>

namespace cafnode::bench {

struct scale_options {
  std::vector<std::string> cases{"chain", "tenth"};
  std::vector<std::string> parts{"trading", "takeover", "expiry"}; // `tenth` has only the first
  std::size_t instruments = 1'000;                                 // of `chain`; each has two quotes, and 25 have a key
  std::size_t rounds = 3;                                          // of `chain`; `tenth` has ten times as many
  std::size_t idle_seconds = 4;
  std::uint32_t takeover_rate = 200; // orders per second that the account may send
  std::string folder = "/var/tmp";
};

/// A market maker's desk on three real nodes, beside a tenth of that desk: what each request costs, what goes ahead of
/// the log, the longest step, the load at rest, a takeover and an expiry.
[[nodiscard]] report run_scale(const scale_options& options);

} // namespace cafnode::bench
