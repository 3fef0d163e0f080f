#pragma once

#include "actors/venues/event.hpp"

#include <cstdint>
#include <string_view>

namespace cafnode::bybit {

inline constexpr int code_bad_parameter = 10001;
inline constexpr int code_outside_window = 10002;
inline constexpr int code_over_rate = 10006;
inline constexpr int code_restarting = 10019;
inline constexpr int code_logged_in_already = 20001;

/// What a `retCode` other than 0 means for the request `what`; `request` is left 0. A code that this version does not
/// know leaves the outcome unknown.
[[nodiscard]] venues::request_failed failure_of(std::string_view what, std::int64_t code, std::string_view message);

/// Whether an error says that the symbol is in hedge mode.
[[nodiscard]] bool tells_hedge_mode(std::int64_t code, std::string_view message) noexcept;

} // namespace cafnode::bybit
