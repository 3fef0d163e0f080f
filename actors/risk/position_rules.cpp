#include "actors/risk/position_rules.hpp"

#include "actors/orders/kept_ledger.hpp"

#include <algorithm>
#include <set>

namespace cafnode::risk {

namespace {

/// The protective stops that wait at the exchange, by its word on a connection that would tell at once if they fired.
base::numeric waiting_stops(const orders::ledger& book, std::string_view key, std::string_view instrument) {
  base::numeric sum;
  for (const auto& [number, one] : book.live())
    if (one.asked.is_protective && one.asked.instrument == instrument && (key.empty() || one.origin.key == key) &&
        one.trigger() && one.latest().standing == orders::standing::open && !orders::is_in_doubt(one) &&
        one.latest().report.state != venues::order_state::triggered)
      sum += orders::open_amount(one);
  return sum;
}

} // namespace

bool has_orders_that_may_trade(const std::vector<const orders::kept_ledger*>& ledgers, std::string_view key,
                               std::string_view instrument) {
  return std::ranges::any_of(ledgers, [&](const orders::kept_ledger* kept) {
    const auto open = kept->book().exposure_of(key, instrument);
    return open.buying + open.selling != waiting_stops(kept->book(), key, instrument);
  });
}

std::vector<position_holder> holders_of(const command::position_moved& what, const rule_book& rules,
                                        const orders::order_records& records) {
  const bool has_expired = what.cause == position_cause::expiry;
  std::set<std::pair<std::string, std::string>> holders; // scopes and pools
  for (const auto& pool : what.pools) {
    const auto add = [&](std::string_view key) {
      holders.emplace(key.empty() ? pool_scope(pool) : key_scope(key), pool);
    };
    for (const auto& named : what.holders)
      if (named.pool == pool && !records.ledgers_of(pool).empty())
        holders.emplace(named.scope, pool);
    for (const auto& [key, row] : records.positions().rows_of(pool, what.instrument))
      if (!(has_expired ? row.transferred : row.size()).is_zero())
        add(key);
    for (const auto* kept : records.ledgers_of(pool))
      for (const auto& [key, open] : kept->book().exposures().by_key())
        if (!has_expired && !kept->book().exposures().of(key, what.instrument).is_empty())
          add(key);
    for (const auto& [name, row] : rules.positions().rows())
      if (!row.is_certain && row.pool == pool && row.instrument == what.instrument)
        holders.emplace(row.scope, pool);
  }
  std::vector<position_holder> found;
  found.reserve(holders.size());
  for (const auto& [scope, pool] : holders)
    found.push_back({scope, pool});
  return found;
}

} // namespace cafnode::risk
