#pragma once

#include "actors/risk/account_view.hpp"
#include "actors/risk/holdings.hpp"

#include <map>

namespace cafnode::risk {

/// False if the report and the holdings may not have the same trades: their sizes differ, or a fill is too near.
[[nodiscard]] bool is_comparable(const account_report& report, const holdings& held, const std::string& account,
                                 std::int64_t latest_fill_ms);

/// Compares the profit that an account's pools count with the change of its equity, from the day's first reading on.
/// That shows what no fill tells: a fee that is not read, trades by others, a deposit. Pure.
class wallet_check {
public:
  /// `pools` are the account's, valued at the mark prices of the report. Call it once for each report.
  void take(const account_report& report, const std::vector<scope_view>& pools);

  /// By the latest report, for each currency in which the pools' instruments settle.
  [[nodiscard]] const std::vector<wallet_comparison>& comparisons() const noexcept { return comparisons_; }

  /// The time of that report; 0: there was none.
  [[nodiscard]] std::int64_t read_ms() const noexcept { return read_ms_; }

private:
  struct first_reading {
    std::int64_t at_ms = 0;
    base::numeric equity{};
    base::numeric counted{};
  };

  std::map<std::string, first_reading> first_; // of the day, by currency
  std::vector<wallet_comparison> comparisons_;
  std::int64_t read_ms_ = 0;
};

} // namespace cafnode::risk
