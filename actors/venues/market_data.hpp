#pragma once

#include "runtime/base/numeric.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::venues {

/// What an exchange says of an instrument beyond its prices. None: it has no such figure.
struct instrument_stats {
  std::optional<base::numeric> funding_rate{};  // a fraction for each funding interval; if positive, longs pay
  std::int64_t next_funding_ms = 0;             // 0: there is no funding, or it is paid continuously
  std::optional<base::numeric> open_interest{}; // in the unit of an order's amount
  std::optional<base::numeric> mark_iv{};       // of an option, in percent
  std::optional<base::numeric> bid_iv{};
  std::optional<base::numeric> ask_iv{};
  std::optional<base::numeric> underlying_price{};
  std::optional<base::numeric> delta{};
  std::optional<base::numeric> gamma{};
  std::optional<base::numeric> vega{};
  std::optional<base::numeric> theta{};
  std::optional<base::numeric> rho{};
  std::int64_t funding_interval_ms = 0; // the time that `funding_rate` is for; 0: it is not known

  friend bool operator==(const instrument_stats&, const instrument_stats&) = default;
};

struct candle_period {
  std::string_view word;
  std::chrono::minutes length;
};

/// The periods that all venues have.
inline constexpr std::array<candle_period, 6> candle_periods{{{"1m", std::chrono::minutes{1}},
                                                              {"5m", std::chrono::minutes{5}},
                                                              {"15m", std::chrono::minutes{15}},
                                                              {"30m", std::chrono::minutes{30}},
                                                              {"1h", std::chrono::hours{1}},
                                                              {"1d", std::chrono::hours{24}}}};

[[nodiscard]] constexpr std::optional<candle_period> candle_period_of(std::string_view word) noexcept {
  for (const auto& each : candle_periods)
    if (each.word == word)
      return each;
  return std::nullopt;
}

struct candle {
  std::int64_t start_ms = 0;
  base::numeric open{};
  base::numeric high{};
  base::numeric low{};
  base::numeric close{};
  base::numeric volume{}; // in the base currency

  friend bool operator==(const candle&, const candle&) = default;
};

/// The latest `count` candles that start at or before `until_ms`.
struct candle_query {
  static constexpr std::int64_t count_max = 300;

  std::string instrument;
  candle_period period = candle_periods[0];
  std::int64_t count = 100;
  std::int64_t until_ms = 0; // 0: now
};

struct funding_payment {
  std::string id; // unique in its account, and the same in every list
  std::string instrument;
  std::string currency;
  base::numeric amount{}; // positive: the account has received it
  std::int64_t at_ms = 0;
  bool is_fee = false;        // no funding: what a liquidation has cost beside the fees of its trades
  std::string unknown_word{}; // the exchange's, if the nodes do not know this kind of booking
};

/// The exchange has closed the positions of an instrument that has ended.
struct delivery {
  std::string instrument;
  base::numeric price{};
  std::int64_t at_ms = 0;
};

/// All payments from the time that was asked for until `until_ms`, the oldest first.
struct funding_page {
  std::vector<funding_payment> payments{};
  std::int64_t until_ms = 0;
  bool has_more = false; // `until_ms` is before the time of the request: ask again from there
};

} // namespace cafnode::venues
