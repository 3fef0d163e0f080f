#pragma once

#include "actors/orders/intent.hpp"
#include "actors/risk/position_book.hpp"
#include "actors/risk/profit_book.hpp"

#include <chrono>

// How fills, prices and funding change a profit_book. Sizes come from the position table: whatever a
// row lacks of its position came without a fill, and enters at the next price. Pure.
namespace cafnode::risk {

inline constexpr std::int64_t day_ms = 86'400'000;
/// Of a pool. Beyond it, the closed positions that have rested longest are forgotten, but none of today or yesterday.
inline constexpr std::size_t profit_rows_max = 2'000;
/// Of a pool. Beyond it, the oldest rate is forgotten.
inline constexpr std::size_t stored_rates_max = 64;
/// A payment counts if it is listed at most so long after a later one.
inline constexpr std::int64_t payment_late_max_ms = 3'600'000;
inline constexpr std::chrono::seconds price_stored_every{60};

using holder_name = std::pair<std::string, std::string>; // instrument and key; no key: the whole pool
using holder_sizes = std::map<holder_name, base::numeric>;

[[nodiscard]] worth worth_at(base::numeric size, base::numeric price) noexcept;

/// `size_after` is the holder's position with this fill.
void book_fill(profit_book& book, const holder_name& holder, base::numeric size_after, venues::side side,
               const orders::fill& fill);

/// The pool whose profit book the command is for; null: it is for the rules.
[[nodiscard]] const std::string* booked_pool(const command::any& what) noexcept;
/// Carries out such a command. The same command again changes nothing.
void book_command(profit_book& book, const holder_sizes& sizes, const command::any& what);

struct pool_profits {
  std::string name;
  profit_book* book = nullptr; // never null
  holder_sizes sizes{};
};

/// The pools whose profit books this command about positions can change.
[[nodiscard]] std::vector<std::string> pools_of_position(const command::any& what);

/// Call it once, when a command has changed the rules' positions, with the `changes` of its result. A trade counts at
/// once and at its own price. A forced trade that the rules have not divided is divided here.
void book_position(const std::vector<pool_profits>& pools, const command::any& what,
                   const std::vector<row_change>& changes = {});

/// Adds all of one book to another, and leaves it empty. No profit changes.
void move_profits(profit_book& from, profit_book& to);

/// A day begins at the price at which the day before has ended, so the days add up to the total. Without a `last`
/// price, what is held waits for the day's first price.
void begin_day(profit_row& row, std::int64_t day, const dated_price* last);

/// The size that the row's tallies have once a position of this size has all its prices.
[[nodiscard]] inline base::numeric priced_size(const profit_row& row, base::numeric size) noexcept {
  return size + row.forced.share;
}

/// Whether a position of this size waits for a price on that day.
[[nodiscard]] bool needs_price(const profit_row& row, base::numeric size, std::int64_t day) noexcept;
/// `is_traded`: the exchange has really closed it at this price, so the row stays exact.
void give_price(profit_row& row, base::numeric size, base::numeric price, std::int64_t day, bool is_traded = false);

} // namespace cafnode::risk
