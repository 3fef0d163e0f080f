#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace cafnode::consensus {

/// The HEDGE is the voter that would take over; all others but the MASTER are on STANDBY.
enum class node_role : std::uint8_t { standby, hedge, master };

inline constexpr std::array<std::string_view, 3> role_words{"STANDBY", "HEDGE", "MASTER"};

[[nodiscard]] constexpr std::string_view word_of(node_role which) noexcept {
  return role_words[static_cast<std::size_t>(which)];
}

} // namespace cafnode::consensus
