#pragma once

#include "actors/venues/error_table.hpp"
#include "actors/venues/event.hpp"

#include <cstdint>
#include <string_view>

namespace cafnode::binance {

inline constexpr int code_too_many_orders = -1015;
inline constexpr int code_outside_window = -1021;
inline constexpr int code_unknown_symbol = -1121;
inline constexpr int code_unknown_listen_key = -1125;
inline constexpr int code_no_such_order = -2013;
inline constexpr int code_hedge_mode = -4061;
inline constexpr int code_stop_is_firing = -4117;
inline constexpr int code_no_change = -5027;
inline constexpr int code_late_at_engine = -5028;

inline constexpr int status_firewall = 403;
inline constexpr int status_banned = 418;
inline constexpr int status_warned = 429;
inline constexpr int status_region = 451;

/// An error as Binance tells it, by REST and on the order socket alike. A view.
struct error_report {
  std::int64_t status = 0; // of HTTP
  std::int64_t code = 0;   // 0: it gave none
  std::string_view message{};
  std::int64_t retry_at_ms = 0; // Unix time; 0: it did not say

  /// Whether it says that the address has spent its weight.
  [[nodiscard]] bool is_warning() const noexcept { return status == status_warned && code != code_too_many_orders; }

  /// How long Binance wants to be left alone, by its words or else by its rules.
  [[nodiscard]] std::chrono::milliseconds wait_from(std::int64_t exchange_ms) const;
};

/// Every documented code of the API for orders, accounts and market data.
[[nodiscard]] const venues::error_table& known_errors();

/// What an error means for the request `what`; `request` is left 0. A code that this version does not know leaves the
/// outcome unknown.
[[nodiscard]] venues::request_failed failure_of(std::string_view what, const error_report& error);

inline constexpr std::string_view hedge_mode_advice =
    "the account is in hedge mode, and only one-way mode is supported: close its positions and orders at Binance "
    "itself, and switch the position mode there";

} // namespace cafnode::binance
