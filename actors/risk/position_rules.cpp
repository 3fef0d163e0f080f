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
                                        const std::vector<pool_ledger>& ledgers) {
  const auto is_meant = [&what](const std::string& pool) { return std::ranges::count(what.pools, pool) != 0; };
  std::map<std::pair<std::string, std::string>, orders::exposure> held; // by scope and pool
  std::set<std::pair<std::string, std::string>> holders;
  for (const auto& each : ledgers) {
    if (!is_meant(each.pool))
      continue;
    for (const auto& named : what.holders)
      if (named.pool == each.pool)
        holders.emplace(named.scope, named.pool);
    each.ledger->read([&](const orders::ledger& book) {
      held[{pool_scope(each.pool), each.pool}] += book.exposure_of({}, what.instrument);
      for (const auto& [key, rows] : book.exposures().by_key())
        if (!key.empty())
          held[{key_scope(key), each.pool}] += book.exposure_of(key, what.instrument);
    });
  }
  const bool has_expired = what.cause == position_cause::expiry;
  for (const auto& [name, row] : rules.positions().rows()) {
    if (row.instrument != what.instrument || !is_meant(row.pool))
      continue;
    held[{row.scope, row.pool}].position += row.correction;
    if (!row.is_certain || (has_expired && !row.correction.is_zero()))
      holders.emplace(row.scope, row.pool);
  }
  for (const auto& [holder, exposure] : held)
    if (!exposure.is_empty() && !has_expired)
      holders.insert(holder);
  std::vector<position_holder> found;
  found.reserve(holders.size());
  for (const auto& [scope, pool] : holders)
    found.push_back({scope, pool});
  return found;
}

} // namespace cafnode::risk
