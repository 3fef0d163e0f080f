#pragma once

#include "actors/risk/rule_command.hpp"
#include "control/request_reader.hpp"

#include <string_view>

namespace cafnode::control {

// The bodies of requests that change keys, limits, halts and positions. Pure.

inline constexpr std::int64_t lease_min_ms = 500;
inline constexpr std::int64_t lease_max_ms = 86'400'000;

/// Without its secret and its time.
[[nodiscard]] reading<risk::command::create_key> read_new_key(std::string_view body);
[[nodiscard]] reading<risk::command::set_limits> read_limits(std::string_view body);
/// Without its time.
[[nodiscard]] reading<risk::command::halt> read_halt(std::string_view body);
[[nodiscard]] reading<risk::command::flatten> read_flatten(std::string_view body);
[[nodiscard]] reading<risk::command::resume> read_resume(std::string_view body);

struct position_request {
  risk::command::set_position what; // without its time; its pool is empty if the key's only pool is meant
  bool has_was = false;
};

[[nodiscard]] reading<position_request> read_position(std::string_view body);

} // namespace cafnode::control
