#pragma once

#include "chaos/driver/sweep.hpp"
#include "chaos/judge/tally.hpp"
#include "chaos/plan/life_plan.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// Which lives are to be lived.
struct batch_options {
  std::uint64_t first = 1;
  std::uint64_t seeds = 100;
  life_size size;
  std::size_t processes = 1;
  std::uint64_t twice_each = 20; // one seed in so many is lived a second time; so is every one that fails
};

/// A life that failed.
using failed_life = driver::failure;

/// What all lives of a batch came to.
struct batch_report {
  std::uint64_t lives = 0; // that came to their end
  std::uint64_t twice = 0; // of them, lived a second time
  std::size_t orders = 0;
  std::size_t fills = 0;
  std::map<std::string, std::size_t> hits; // of faults, by type
  tally found;
  std::vector<failed_life> failed; // by seed; bounded as in `driver::sweep_report`
};

/// Lives them all, a share of them a second time: in another process, and as another one of the lives that it lives.
[[nodiscard]] batch_report live_batch(const batch_options& options);

} // namespace cafnode::chaos
