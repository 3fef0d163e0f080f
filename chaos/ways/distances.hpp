#pragma once

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <string_view>

namespace cafnode::chaos {

/// How far nodes are from each other.
enum class distances : std::uint8_t {
  none,      // one machine
  metro,     // half a millisecond, whatever their regions are
  continents // as their regions are; within one as in a metro
};

inline constexpr std::array<std::string_view, 3> distance_words{"none", "metro", "continents"};

/// `word` is one of those.
[[nodiscard]] constexpr distances distances_of(std::string_view word) {
  return static_cast<distances>(std::ranges::find(distance_words, word) - distance_words.begin());
}

/// Nodes are dealt out to them in turns.
inline constexpr std::array<std::string_view, 3> region_names{"tokyo", "singapore", "frankfurt"};

/// One way, between two of those by their places: half of the round trips that clouds publish.
[[nodiscard]] constexpr std::chrono::microseconds way_between(distances apart, std::size_t one, std::size_t other) {
  using namespace std::chrono_literals;
  constexpr std::array far{37ms, 115ms, 80ms}; // Tokyo-Singapore, Tokyo-Frankfurt, Singapore-Frankfurt
  if (apart == distances::none)
    return 0us;
  return apart == distances::metro || one == other ? 500us : far[one + other - 1];
}

} // namespace cafnode::chaos
