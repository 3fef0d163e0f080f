#pragma once

#include "actors/risk/position_prices.hpp"
#include "actors/risk/rate_table.hpp"

// What a pool's profit book lacks of the market. Pure.
namespace cafnode::risk {

/// An ended position counts at its last price until its delivery price is read. After this time that price stays.
inline constexpr std::chrono::minutes delivery_wait{60};
/// Of one command, so that a chain of options does not hold up the log.
inline constexpr std::size_t booked_values_max = 300;

struct market_sources {
  heard_marks marks;
  const rate_table* rates = nullptr; // never null
  /// At which price the exchange has delivered an instrument of an account, as far as this node has heard.
  std::function<std::optional<dated_price>(const std::string& account, const std::string& instrument)> deliveries;
};

struct due_bookings {
  market_values values{};
  std::vector<command::book_profit> changes{};     // prices for what came or went without a fill
  std::map<std::string, std::int64_t> undelivered; // by currency: since when a delivery price is missing
};

/// The same bookings are due again until the book has them.
[[nodiscard]] due_bookings find_due_bookings(const holdings& held, const pool_holdings& pool,
                                             const market_sources& market, std::int64_t now_ms);

} // namespace cafnode::risk
