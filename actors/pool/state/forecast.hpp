#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::pool {

/// What a node watches for trends. It crosses nodes: append, never move.
enum class trend_kind : std::uint8_t { memory, disk, sync_time, lateness, latency, errors };

/// A measurement of one node that rises towards its limit.
struct forecast {
  trend_kind kind = trend_kind::memory;
  std::string exchange{};  // of latency and errors; empty: it concerns the whole node
  std::uint32_t value = 0; // in `unit_of(kind)`
  std::uint32_t seconds_left = 0;
  bool is_due = false; // it is time to leave

  [[nodiscard]] bool concerns(std::string_view pool_exchange) const noexcept {
    return exchange.empty() || exchange == pool_exchange;
  }

  [[nodiscard]] bool has_trend_of(const forecast& other) const noexcept {
    return kind == other.kind && exchange == other.exchange;
  }
};

/// What a node reports of its future.
struct node_outlook {
  std::vector<forecast> forecasts{};   // the soonest first
  std::vector<std::string> acts_for{}; // its pools with `predict: act`
};

[[nodiscard]] std::string_view word_of(trend_kind kind) noexcept;

/// "permille", "us" or "per_hour".
[[nodiscard]] std::string_view unit_of(trend_kind kind) noexcept;

/// From this value on, a node cannot be trusted with orders.
[[nodiscard]] std::uint32_t limit_of(trend_kind kind) noexcept;

/// "disk use is at 91 % and reaches 99 % in 4 min"
[[nodiscard]] std::string text_of(const forecast& what);

} // namespace cafnode::pool
