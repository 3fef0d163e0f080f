#pragma once

#include "actors/orders/exchange_clock.hpp"

#include <cstdlib>

namespace cafnode::orders {

/// A host's clock that is further than this from the exchange's is wrong.
inline constexpr std::chrono::milliseconds clock_error_max{60'000};

/// Gives the host's time, or the exchange's if the host's is wrong. Both are in Unix ms. Orders are dated by it, since
/// their dates decide how far back their fills are searched, and when the history deletes them.
[[nodiscard]] inline std::int64_t checked_ms(std::int64_t host_ms, std::int64_t exchange_ms) noexcept {
  return std::abs(host_ms - exchange_ms) <= clock_error_max.count() ? host_ms : exchange_ms;
}

[[nodiscard]] inline std::int64_t checked_ms(const exchange_clock& exchange, base::moment now) {
  return checked_ms(base::to_unix_ms(now.wall), exchange.ms(now));
}

/// The same moment, at another time of the calendar.
[[nodiscard]] inline base::moment dated(base::moment now, std::int64_t unix_ms) noexcept {
  return {now.steady, base::wall_time{std::chrono::milliseconds{unix_ms}}};
}

} // namespace cafnode::orders
