#pragma once

#include "actors/risk/account_view.hpp"
#include "history/batch.hpp"

// Each day's profit, from valuations of the holdings. A day keeps its last valuation. Pure.
namespace cafnode::history {

inline constexpr std::int64_t valuation_every_ms = 15'000;
inline constexpr std::int64_t point_every_ms = 60'000;
/// In the day's last seconds every valuation is taken. A day without one of them has a gap.
inline constexpr std::int64_t closing_ms = 10'000;

/// `last_ms` is the time of the latest that was written, or 0.
[[nodiscard]] bool is_valuation_due(std::int64_t last_ms, std::int64_t now_ms) noexcept;

/// The rows, the point, the cursor and the whole spans. `written` is the cursor of days; without one,
/// `has_earlier_fills` says whether earlier days are missing.
[[nodiscard]] batch rows_of_valuation(const risk::account_view& valued, std::int64_t at_ms, std::string_view source,
                                      const cursor* written, bool has_earlier_fills);

} // namespace cafnode::history
