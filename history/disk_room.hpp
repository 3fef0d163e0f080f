#pragma once

#include <algorithm>
#include <cstdint>

// How the state folder's disk is shared. Orders stop when it is full, so the history gives way first. Pure.
namespace cafnode::history {

inline constexpr std::uint64_t mebibyte = std::uint64_t{1} << 20U;

/// With less free, the history does not touch its file. Even a deletion needs room, in SQLite's write-ahead log.
inline constexpr std::uint64_t disk_floor_bytes = 256 * mebibyte;

inline constexpr std::uint64_t disk_alert_min_bytes = 1'024 * mebibyte;
inline constexpr std::uint64_t disk_alert_max_bytes = 5'120 * mebibyte;

/// A disk with less free is filling: a tenth of its size, within those bounds.
[[nodiscard]] constexpr std::uint64_t disk_alert_bytes(std::uint64_t capacity_bytes) noexcept {
  return std::clamp(capacity_bytes / 10, disk_alert_min_bytes, disk_alert_max_bytes);
}

} // namespace cafnode::history
