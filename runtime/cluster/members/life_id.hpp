#pragma once

#include <cstdint>
#include <random>

namespace cafnode::cluster {

/// An id that no other start of any node has; never 0. Asks the machine: a simulation draws its own.
[[nodiscard]] inline std::uint64_t draw_life_id() {
  std::random_device chance;
  return ((std::uint64_t{chance()} << 32U) | chance()) | 1U;
}

} // namespace cafnode::cluster
