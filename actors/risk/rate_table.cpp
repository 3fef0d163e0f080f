#include "actors/risk/rate_table.hpp"

#include "actors/orders/instrument_table.hpp"
#include "actors/risk/position_prices.hpp"

#include <algorithm>
#include <array>

namespace cafnode::risk {

using base::numeric;

bool is_pegged(std::string_view currency) noexcept {
  constexpr auto dollars = std::to_array<std::string_view>({"USD", "USDT", "USDC", "FDUSD", "BFUSD", "BNFCR"});
  return std::ranges::count(dollars, currency) != 0;
}

rate_table::rate_table(const instrument_tables& tables) {
  constexpr std::int64_t never_ms = 4'102'444'800'000; // some exchanges let a perpetual expire in 2100 or later
  constexpr std::int64_t perpetual = 0, spot = 1;      // a dated future ranks by its expiry
  std::multimap<std::int64_t, std::pair<std::string, const venues::instrument_rules*>> ranked;
  for (const auto& [exchange, table] : tables)
    for (const auto& each : table->all())
      if (has_coins(each.kind) && each.state == venues::instrument_state::open)
        ranked.emplace(each.kind == "spot"           ? spot
                       : each.expires_ms >= never_ms ? perpetual
                                                     : each.expires_ms,
                       std::pair{exchange, &each});
  for (const auto& [rank, listing] : ranked) {
    const auto& [exchange, each] = listing;
    if (auto& known = sources_[{each->base_currency, each->quote_currency}]; rank <= spot || known.empty()) {
      known.push_back({exchange, each->name, false});
      sources_[{each->quote_currency, each->base_currency}].push_back({exchange, each->name, true});
    }
  }
}

figure rate_table::convert_once(figure amount, const currency_pair& currencies, const std::string& exchange,
                                const mark_source& marks) const {
  constexpr std::size_t tries_max = 4; // each is a subscription
  const auto found = sources_.find(currencies);
  if (found == sources_.end())
    return std::nullopt;
  std::set<std::string_view> tried;
  for (const bool is_own : {true, false})
    for (const auto& by : found->second) {
      if ((by.exchange == exchange) != is_own || tried.size() >= tries_max || !tried.insert(by.exchange).second)
        continue;
      const auto mark = marks(by.exchange, by.instrument).value_or(numeric{});
      if (mark <= numeric{})
        continue;
      if (!amount)
        return std::nullopt;
      return by.divides ? quotient(*amount, mark, base::rounding::nearest)
                        : product(*amount, mark, base::rounding::nearest);
    }
  return std::nullopt;
}

figure rate_table::convert(numeric amount, const std::string& from, const std::string& to, const std::string& exchange,
                           const mark_source& marks) const {
  auto made = convert_once(amount, {from, to}, exchange, marks);
  for (const std::string between : {"BTC", "USDT", "USDC", "USD"})
    if (!made && sources_.contains({from, between}) && sources_.contains({between, to}))
      made = convert_once(convert_once(amount, {from, between}, exchange, marks), {between, to}, exchange, marks);
  if (!made && is_pegged(from) && is_pegged(to))
    return amount;
  for (const std::string dollar : {"USDT", "USDC", "USD"})
    if (!made && (is_pegged(from) || is_pegged(to)))
      made = convert_once(amount, is_pegged(from) ? currency_pair{dollar, to} : currency_pair{from, dollar}, exchange,
                          marks);
  return made;
}

} // namespace cafnode::risk
