#pragma once

#include "bench/report.hpp"

#include <cstddef>
#include <string>

namespace cafnode::bench {

struct place_options {
  std::size_t rounds = 10'000; // of ours and of the bare client; a twentieth where the disk is waited for
  std::size_t stream = 30'000; // orders of the case with many in flight
  std::size_t in_flight = 64;  // of these
  std::string folder;          // where the journal is; empty: in the one where the program was started
};

/// From where an order is handed to its gate to where the exchange has it, beside bare Beast that writes the same
/// bytes: in a drawn order, each on a connection and a thread of its own. `waits`: an order leaves once the disk has
/// it; beside that stands what the disk alone takes for as much.
[[nodiscard]] bench_case place_case(const place_options& options, bool waits);

} // namespace cafnode::bench
