#pragma once

#include <algorithm>
#include <array>
#include <string_view>

// The kinds of alerts about a node's own machine. Each needs a person, and ends with `alert_cleared`.
namespace cafnode::risk::happened {

inline constexpr std::string_view clock_wrong = "clock_wrong";
inline constexpr std::string_view disk_filling = "disk_filling";
inline constexpr std::string_view retention_held = "retention_held";
inline constexpr std::array host_alerts{clock_wrong, disk_filling, retention_held};

[[nodiscard]] constexpr bool is_host_alert(std::string_view kind) noexcept {
  return std::ranges::count(host_alerts, kind) != 0;
}

} // namespace cafnode::risk::happened
