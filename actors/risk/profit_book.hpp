#pragma once

#include "actors/risk/market_values.hpp"
#include "runtime/base/change_stamp.hpp"
#include "runtime/base/numeric.hpp"

#include <cstdint>
#include <map>
#include <string>

// What is stored of profit and loss. profit_rules.hpp changes it.
namespace cafnode::risk {

/// What amounts are worth at their prices. A fill can come before its contract is known, so both sums are kept.
struct worth {
  base::numeric linear{};  // of amount * price
  base::numeric inverse{}; // of -amount / price

  friend bool operator==(const worth&, const worth&) = default;
};

/// By currency. The empty name is the currency in which the instrument settles.
using money = std::map<std::string, base::numeric, std::less<>>;

/// The trades of one position over some time, by average cost.
struct profit_tally {
  base::numeric size{}; // what has a price; the position differs while a change without a fill waits for one
  worth cost{};         // of `size`
  worth realised{};
  money fees{};    // paid
  money funding{}; // received

  friend bool operator==(const profit_tally&, const profit_tally&) = default;
};

/// The trades that the exchange has forced on the account since a position was last set.
struct forced_trades {
  base::numeric share{};  // of their change: the tallies have it, and the position does not yet
  base::numeric amount{}; // of all of them on `day`
  base::numeric price{};  // their average on that day
  std::int64_t day = 0;

  friend bool operator==(const forced_trades&, const forced_trades&) = default;
};

struct profit_row {
  profit_tally total{};
  profit_tally today{}; // what was held at midnight enters at the last stored price, or else at the day's first
  std::int64_t day = 0; // of `today`, in days of UTC since 1970
  base::numeric last_price{};
  bool is_cost_known = true; // false until it is flat: a part of the position came without a fill
  bool is_exact = true;      // false for good: `total` has a change that was valued without its own price
  forced_trades forced{};
  std::int64_t since_ms = 0; // when the position was opened or set: it has no share in earlier forced trades
  profit_tally doubted{};    // what `today` lacks if the trades of others have closed the position

  /// By either of its sizes.
  [[nodiscard]] bool is_open() const noexcept { return !total.size.is_zero() || !doubted.size.is_zero(); }

  friend bool operator==(const profit_row&, const profit_row&) = default;
};

/// Of one pool.
struct profit_book {
  std::map<std::pair<std::string, std::string>, profit_row> rows{}; // by instrument and key; no key: the whole pool
  std::map<std::string, std::int64_t, std::less<>> funded_ms{};     // by instrument: earlier payments do not count
  std::uint64_t last_fill = 0;                                      // without a cluster: the latest that it has
  market_values values{};                                           // of the instruments of `rows`
  /// By instrument: earlier fees do not count. Without an entry, `funded_ms` stands for it.
  std::map<std::string, std::int64_t, std::less<>> charged_ms{};
  /// By instrument and ID, the times of the later payments that are booked. A list may show one late, or twice.
  std::map<std::pair<std::string, std::string>, std::int64_t> payments{};
  base::change_stamp stamp{}; // of all but `last_fill`; it is not stored

  /// Payments of that kind count only if they are later. The instrument is in `funded_ms`.
  [[nodiscard]] std::int64_t booked_ms(const std::string& instrument, bool is_fee) const {
    return (is_fee && charged_ms.contains(instrument) ? charged_ms : funded_ms).at(instrument);
  }

  /// The instrument is in `funded_ms`.
  [[nodiscard]] bool lacks_payment(const std::string& instrument, const std::string& id, std::int64_t at_ms,
                                   bool is_fee) const {
    return booked_ms(instrument, is_fee) < at_ms && !payments.contains({instrument, id});
  }
};

} // namespace cafnode::risk
