#pragma once

#include "actors/venues/error_table.hpp"
#include "actors/venues/event.hpp"

#include <cstdint>
#include <string_view>

namespace cafnode::bybit {

inline constexpr int code_bad_parameter = 10001;
inline constexpr int code_outside_window = 10002;
inline constexpr int code_over_rate = 10006;
inline constexpr int code_restarting = 10019;
inline constexpr int code_logged_in_already = 20001;

/// Every documented code of the API for orders, accounts and market data.
[[nodiscard]] const venues::error_table& known_errors();

/// What a `retCode` other than 0 means for the request `what`; `request` is left 0. A code that this version does not
/// know leaves the outcome unknown.
[[nodiscard]] venues::request_failed failure_of(std::string_view what, std::int64_t code, std::string_view message);

/// A login is refused with the code of a wrong key also when the account has too many sockets, which passes.
[[nodiscard]] bool tells_too_many_sessions(std::string_view message) noexcept;

/// Follows the name of a symbol.
inline constexpr std::string_view hedge_mode_advice =
    " is in hedge mode, and only one-way mode is supported: close "
    "its positions and orders at Bybit itself, and switch the position mode there";

} // namespace cafnode::bybit
