#pragma once

#include "runtime/base/numeric.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <utility>

// What a valuation needs of the market. It is stored beside the profits, since an exchange stops sending it: in an
// outage, and for good once an instrument has expired.
namespace cafnode::risk {

/// The part of venues::instrument_rules that turns amounts and prices into money.
struct contract_terms {
  std::string kind{};
  base::numeric unit_size{};
  bool is_inverse = false;
  bool is_spread = false;
  std::string coin{};
  std::string quote_currency{};
  std::string profit_currency{};
  std::int64_t expires_ms = 0; // 0: never

  friend bool operator==(const contract_terms&, const contract_terms&) = default;
};

struct dated_price {
  base::numeric value{};
  std::int64_t at_ms = 0;
  bool is_final = false; // the exchange has delivered the instrument at this price

  friend bool operator==(const dated_price&, const dated_price&) = default;
};

using currency_pair = std::pair<std::string, std::string>; // from and to

struct market_values {
  std::map<std::string, contract_terms, std::less<>> contracts{}; // by instrument
  std::map<std::string, dated_price, std::less<>> prices{};       // likewise
  std::map<currency_pair, dated_price> rates{};                   // what one unit is worth

  [[nodiscard]] bool empty() const noexcept { return contracts.empty() && prices.empty() && rates.empty(); }
};

/// Null: the table has no such entry.
template<class Table, class Name>
[[nodiscard]] const typename Table::mapped_type* entry_of(const Table& table, const Name& name) {
  const auto found = table.find(name);
  return found == table.end() ? nullptr : &found->second;
}

} // namespace cafnode::risk
