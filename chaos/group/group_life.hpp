#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace cafnode::chaos {

/// What lives have been through: none may stay at zero, or they prove nothing of it.
inline constexpr std::array<std::string_view, 5> group_teeth{"faults", "leaders", "commits", "rosters", "snapshots"};

inline constexpr std::size_t group_faults_max = 40; // in one run

struct group_wish {
  std::uint64_t seed = 1;
  std::string mutant{};
  bool tells = false;
  std::uint64_t spared = 0; // a bit for each of its faults, which does not happen then
};

struct group_verdict {
  std::string violation; // empty: none
  std::array<std::uint64_t, group_teeth.size()> teeth{};
  std::uint64_t fingerprint = 0;
  std::string story;
  bool mutant_reached = false;
};

/// One life of a group of 3, 5 or 7: users and faults; then a majority is left alone while what befell the others stays
/// for good, and a master has to come and to last.
[[nodiscard]] group_verdict live_as_group(const group_wish& wanted);

/// The same life without each fault that it can do without and still break its rule.
[[nodiscard]] group_wish shrunk(group_wish failing);

} // namespace cafnode::chaos
