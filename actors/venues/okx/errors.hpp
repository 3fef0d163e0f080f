#pragma once

#include "actors/venues/error_table.hpp"
#include "actors/venues/event.hpp"

#include <cstdint>
#include <string_view>

namespace cafnode::okx {

inline constexpr int code_over_rate = 50011;
inline constexpr int code_over_account_rate = 50061;
inline constexpr int code_no_instrument = 51001;
inline constexpr int code_no_order = 51603;
inline constexpr int code_not_logged_in = 60011;
inline constexpr int code_closing_soon = 64008;

/// Every documented code of the API for orders, accounts and market data.
[[nodiscard]] const venues::error_table& known_errors();

/// What a `code` or `sCode` other than 0 means for the request `what`; `request` is left 0. A code that this version
/// does not know leaves the outcome unknown.
[[nodiscard]] venues::request_failed failure_of(std::string_view what, int code, std::string_view message);

inline constexpr std::string_view hedge_mode_advice =
    "the account is in hedge mode (long/short), and only one-way mode (net) is supported: close its positions and "
    "orders at OKX itself, and switch the position mode there";

} // namespace cafnode::okx
