#pragma once

#include "actors/risk/account_view.hpp"
#include "actors/risk/holdings.hpp"

namespace cafnode::risk {

/// Whether its issuer holds it at one dollar. Some, such as Binance's credit BNFCR, have no market at all.
[[nodiscard]] bool is_pegged(std::string_view currency) noexcept;

/// The instruments whose mark prices are rates between currencies: perpetuals, spot pairs, or the nearest future. Pure.
class rate_table {
public:
  explicit rate_table(const instrument_tables& tables);

  /// By one instrument, or by two that meet in a third currency. Those of `exchange` come first, and others stand in
  /// for one without a price. A pegged coin that has no price takes the rate of another pegged coin.
  [[nodiscard]] figure convert(base::numeric amount, const std::string& from, const std::string& to,
                               const std::string& exchange, const mark_source& marks) const;

private:
  struct source {
    std::string exchange;
    std::string instrument;
    bool divides = false;
  };

  /// By one instrument. It asks for its price also without an amount, so that both prices of a cross are on their way.
  [[nodiscard]] figure convert_once(figure amount, const currency_pair& currencies, const std::string& exchange,
                                    const mark_source& marks) const;

  std::map<currency_pair, std::vector<source>> sources_;
};

} // namespace cafnode::risk
