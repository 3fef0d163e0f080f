#pragma once

#include "actors/orders/instrument_table.hpp"
#include "actors/orders/intent.hpp"

#include <chrono>
#include <cstdint>
#include <string_view>

/// When an order that a loss took is not placed again although its user wants it. Times are by the exchange's clock.
namespace cafnode::orders {

/// Whether a new attempt that is valid until `valid_until_ms` could reach the exchange after the day of a good-til-day
/// order, and so rest for one more. The exchange's clock is `lead_ms` ahead of ours; its day ends `day_ends_at` after
/// midnight UTC.
[[nodiscard]] bool outlives_its_day(const intent& one, std::int64_t valid_until_ms, std::int64_t lead_ms,
                                    std::chrono::minutes day_ends_at);

/// Whether the instrument will never trade again, as far as the table tells: it has expired, or is not listed.
[[nodiscard]] bool has_ended(const instrument_table& table, std::string_view instrument, std::int64_t now_ms);

} // namespace cafnode::orders
