#pragma once

#include "chaos/plan/venues/simulated_venue.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string>

namespace cafnode::chaos {

// What the worlds of the venues that are asked over REST share. The codes are Bybit's; the other dialects take each for
// their usual one.

// Orders are valid for 5 s, and `orders.query_lag` is 2 s or 10 s: each lag is drawn within both, and beyond them.
inline constexpr std::array common_faults{
    drawn_kind{"exchange_close", "how", "code"},
    drawn_kind{"exchange_close", "how", "rst"},
    drawn_kind{"exchange_garble", "shape", "half_frame"},
    drawn_kind{"exchange_garble", "shape", "not_json"},
    drawn_kind{"exchange_garble", "shape", "reply_to_nobody"},
    drawn_kind{"exchange_mute"},
    drawn_kind{"exchange_freeze"},
    drawn_kind{"exchange_delay", "ms", "300"},
    drawn_kind{"exchange_drop_acks"},
    drawn_kind{"exchange_duplicate_replies"},
    drawn_kind{"exchange_delay_events", "ms", "700"},
    drawn_kind{"exchange_duplicate_events"},
    drawn_kind{"exchange_lose_events"},
    drawn_kind{"exchange_reorder_events"},
    drawn_kind{"exchange_refuse_auth", "code", "10003"},
    drawn_kind{"exchange_query_lag"},
    drawn_kind{"exchange_maintenance"},
    drawn_kind{"exchange_reject_next", "code", "10019"},
    drawn_kind{"exchange_rate_limit"},
    drawn_kind{"exchange_ignore_upgrade"},
    drawn_kind{"exchange_refuse_upgrade"},
    drawn_kind{"exchange_hold_orders", "ms", "1500"},
    drawn_kind{"exchange_hold_orders", "ms", "6000"},
    drawn_kind{"exchange_hold_orders", "ms", "20000"},
    drawn_kind{"exchange_delay_queries", "ms", "1500"},
    drawn_kind{"exchange_delay_queries", "ms", "4000"},
    drawn_kind{"exchange_unknown_outcome", "execute", "true"},
    drawn_kind{"exchange_unknown_outcome", "execute", "false"},
    drawn_kind{"exchange_fail_edits"},
    drawn_kind{"exchange_ignore_test"},
    drawn_kind{"exchange_execute_late", "ms", "1500"},
    drawn_kind{"exchange_forget_orders"},
    drawn_kind{"exchange_funding"},
    drawn_kind{"exchange_http_error"},
    drawn_kind{"exchange_bad_pages"},
    drawn_kind{"exchange_clock_offset", "ms", "3000"},
    drawn_kind{"exchange_clock_offset", "ms", "-3000"},
};

inline constexpr std::array common_pool_faults{
    drawn_kind{"exchange_close"},
    drawn_kind{"exchange_delay"},
    drawn_kind{"exchange_delay_events"},
    drawn_kind{"exchange_drop_acks"},
    drawn_kind{"exchange_duplicate_events"},
    drawn_kind{"exchange_duplicate_replies"},
    drawn_kind{"exchange_freeze"},
    drawn_kind{"exchange_garble"},
    drawn_kind{"exchange_lose_events"},
    drawn_kind{"exchange_maintenance"},
    drawn_kind{"exchange_mute"},
    drawn_kind{"exchange_query_lag"},
    drawn_kind{"exchange_rate_limit"},
    drawn_kind{"exchange_refuse_upgrade"},
    drawn_kind{"exchange_reorder_events"},
    drawn_kind{"exchange_delay_queries"},
    drawn_kind{"exchange_unknown_outcome", "execute", "true"},
    drawn_kind{"exchange_unknown_outcome", "execute", "false"},
    drawn_kind{"exchange_fail_edits"},
    drawn_kind{"exchange_forget_orders"},
    drawn_kind{"exchange_funding"},
    drawn_kind{"exchange_http_error"},
    drawn_kind{"exchange_bad_pages"},
    drawn_kind{"exchange_reject_next", "code", "10019"},
};

/// The common faults and a venue's own, for a venue that forgets closed orders only by their age.
template<std::size_t Common, std::size_t Own>
[[nodiscard]] constexpr auto joined(const std::array<drawn_kind, Common>& common,
                                    const std::array<drawn_kind, Own>& own) {
  std::array<drawn_kind, Common - 1 + Own> all{};
  const auto is_kept = [](const drawn_kind& each) { return each.type != "exchange_forget_orders"; };
  std::copy(own.begin(), own.end(), std::copy_if(common.begin(), common.end(), all.begin(), is_kept));
  return all;
}

/// The simulator's settings, as a JSON object.
class settings_text {
public:
  explicit settings_text(std::size_t accounts) : text_{fmt::format(R"({{"step_ms":50,"accounts":{})", accounts)} {}

  /// A text comes with its quotes.
  template<class Value>
  void set(std::string_view name, Value value) {
    text_ += fmt::format(R"(,"{}":{})", name, value);
  }

  [[nodiscard]] std::string text() const { return text_ + "}"; }

private:
  std::string text_;
};

/// Draws the lags and delays that keep within the least `orders.query_lag`, and how often funding is paid.
inline void draw_delays(settings_text& settings, base::rng& chance) {
  settings.set("shuffle_ms", chance.between(0, 20));
  settings.set("engine_delay_ms", chance.between(0, 10));
  settings.set("query_lag_ms", chance.chance(1, 2) ? chance.between(0, 300) : 0);
  settings.set("history_lag_ms", chance.chance(1, 2) ? chance.between(0, 900) : 0);
  settings.set("funding_every_ms", chance.chance(1, 3) ? 7'000 : 28'800'000);
}

} // namespace cafnode::chaos
