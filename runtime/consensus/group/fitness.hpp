#pragma once

#include <cstdint>
#include <tuple>

namespace cafnode::consensus {

/// How good a master a node would be, by its own word.
struct fitness {
  bool is_draining = false;
  bool is_preferred = false;
  bool is_cut_off = false;          // it does not hear most voters
  std::uint32_t quorum_trip_us = 0; // until most voters have answered it
  std::uint32_t lateness_us = 0;    // of its threads
  std::uint32_t cpu_permille = 0;
  std::uint32_t failed = 0; // connections

  /// All that is measured, as time: a busy core and a failed connection count as 5 ms each.
  [[nodiscard]] std::uint64_t cost_us() const noexcept {
    return std::uint64_t{quorum_trip_us} + lateness_us + cpu_permille * 5ULL + failed * 5'000ULL;
  }

  /// What counts before all that: less is better.
  [[nodiscard]] int grade() const noexcept { return is_cut_off ? 3 : is_draining ? 2 : is_preferred ? 0 : 1; }

  /// By more than noise.
  [[nodiscard]] bool beats(const fitness& other) const noexcept {
    return std::tuple{grade(), cost_us() * 5 / 4 + 10'000} < std::tuple{other.grade(), other.cost_us()};
  }
};

} // namespace cafnode::consensus
