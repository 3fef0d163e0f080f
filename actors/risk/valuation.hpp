#pragma once

#include "actors/risk/account_view.hpp"
#include "actors/risk/holdings.hpp"

// What holdings are worth. Pure.
namespace cafnode::risk {

/// The instruments whose mark prices are rates between currencies: perpetuals, spot pairs, or the nearest future.
class rate_table {
public:
  explicit rate_table(const instrument_tables& tables);

  /// By one instrument, or by two that meet in a third currency. Those of `exchange` come first, and others stand in
  /// for one without a price. No two currencies count as equal.
  [[nodiscard]] figure convert(base::numeric amount, const std::string& from, const std::string& to,
                               const std::string& exchange, const mark_source& marks) const;

private:
  struct source {
    std::string exchange;
    std::string instrument;
    bool divides = false;
  };

  /// By one instrument. It asks for its price also without an amount, so that both prices of a cross are on their way.
  [[nodiscard]] figure convert_once(figure amount, const std::pair<std::string, std::string>& currencies,
                                    const std::string& exchange, const mark_source& marks) const;

  std::map<std::pair<std::string, std::string>, std::vector<source>> sources_; // from and to
};

/// Without what the exchanges say of the accounts.
[[nodiscard]] account_view value_holdings(const holdings& held, const account_query& query, const rate_table& rates,
                                          const mark_source& marks, std::int64_t now_ms);

struct day_loss {
  figure loss{};         // a gain is negative
  std::string missing{}; // if there is none
};

/// Of a key's or a pool's scope. It asks only for the prices that this figure needs.
[[nodiscard]] day_loss loss_of(const holdings& held, const std::string& scope, const std::string& currency,
                               const rate_table& rates, const mark_source& marks, std::int64_t now_ms);

} // namespace cafnode::risk
