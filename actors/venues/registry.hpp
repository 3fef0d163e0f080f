#pragma once

#include "actors/venues/label_rules.hpp"
#include "actors/venues/machine.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

namespace cafnode::venues {

/// Who begins an exchange of heartbeats.
enum class keep_alive : std::uint8_t {
  answers, // the exchange asks by `test_requested`, and must get `machine::answer_heartbeat`
  asks,    // the machine does, from `tick`, once a heartbeat interval; the exchange asks nothing
};

enum class market_feed : std::uint8_t { ticker, book, trades };

/// How a session with a login asks which account it is, by `machine::read`.
struct account_query {
  std::string_view method; // empty: the exchange does not say
  std::string_view params;
  /// The account's ID in the answer; empty: it has none.
  std::string (*id_in)(std::string_view result) = nullptr;
};

/// What others must know of a venue, so that none of them names one.
struct venue {
  std::string_view name; // as configurations write it
  std::unique_ptr<machine> (*make)(machine_config config);
  std::int64_t subscribe_credits; // what an account can save up for subscriptions
  std::int64_t query_credits;     // what a query costs of `credits::other`
  venues::keep_alive keep_alive;
  label_rules labels;
  std::chrono::minutes day_ends_at{0}; // after midnight UTC: good-til-day orders expire
  /// The name of a channel for `machine_config::channels`. `is_raw`: every update at once, which may need a login.
  std::string (*channel_of)(market_feed feed, std::string_view instrument, bool is_raw) = nullptr;
  account_query account{};
};

/// All that this program speaks, each name once.
[[nodiscard]] std::span<const venue> all_venues() noexcept;

/// nullptr where there is none of this name.
[[nodiscard]] const venue* find_venue(std::string_view name) noexcept;

} // namespace cafnode::venues
