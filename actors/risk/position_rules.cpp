#include "actors/risk/position_rules.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/order_stream.hpp"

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

void add_holdings_to(command::set_position& what, const std::vector<pool_ledger>& ledgers) {
  orders::exposure sum;
  base::numeric waiting;
  for (const auto& each : ledgers)
    if (each.pool == what.pool)
      each.ledger->read([&](const orders::ledger& book) {
        sum += book.exposure_of(key_in(what.scope), what.instrument);
        waiting += waiting_stops(book, key_in(what.scope), what.instrument);
      });
  what.filled = sum.position;
  what.has_orders = sum.buying + sum.selling != waiting;
}

std::vector<filled_size> filled_sizes(const std::set<std::string>& instruments, const std::vector<std::string>& pools,
                                      const std::vector<pool_ledger>& ledgers) {
  std::vector<filled_size> sizes;
  for (const auto& each : ledgers)
    if (std::ranges::count(pools, each.pool) != 0)
      each.ledger->read([&](const orders::ledger& ledger) {
        for (const auto& instrument : instruments) {
          sizes.push_back({instrument, each.pool, {}, ledger.exposure_of({}, instrument).position});
          for (const auto& [key, rows] : ledger.exposures().by_key())
            if (!key.empty() && rows.contains(instrument))
              sizes.push_back({instrument, each.pool, key, ledger.exposure_of(key, instrument).position});
        }
      });
  return sizes;
}

void add_sizes_to(command::outside_changed& what, const std::vector<pool_ledger>& ledgers) {
  std::set<std::string> instruments;
  for (const auto& trade : what.trades)
    instruments.insert(trade.instrument);
  for (const auto& reading : what.readings)
    instruments.insert(reading.instrument);
  what.filled = filled_sizes(instruments, what.pools, ledgers);
}

/// An open order counts, since its fill may be on its way.
void add_holders_to(command::position_moved& what, const rule_book& rules, const std::vector<pool_ledger>& ledgers) {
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
  what.holders.clear();
  for (const auto& [scope, pool] : holders)
    what.holders.push_back({scope, pool});
  if (what.changes_rows)
    what.filled = filled_sizes({what.instrument}, what.pools, ledgers);
}

} // namespace

bool needs_holdings(const command::any& what) noexcept {
  return std::holds_alternative<command::set_position>(what) || std::holds_alternative<command::position_moved>(what) ||
         std::holds_alternative<command::outside_changed>(what);
}

void add_holdings(command::any& what, const rule_book& rules, const std::vector<pool_ledger>& ledgers) {
  if (auto* set = std::get_if<command::set_position>(&what))
    add_holdings_to(*set, ledgers);
  else if (auto* moved = std::get_if<command::position_moved>(&what))
    add_holders_to(*moved, rules, ledgers);
  else if (auto* changed = std::get_if<command::outside_changed>(&what))
    add_sizes_to(*changed, ledgers);
}

void follow_position(orders::order_stream& stream, const rule_book& rules, const command::any& what,
                     const rule_result& result) {
  for (const auto& [holder, instrument, trade, share, doubt, is_newly_doubted] : result.changes)
    if (!key_in(holder.scope).empty() && !share.is_zero())
      stream.move_position({std::string{key_in(holder.scope)}, instrument, share, holder.pool});
  const auto* set = std::get_if<command::set_position>(&what);
  const auto* row = set != nullptr ? rules.positions().find(set->scope, set->pool, set->instrument) : nullptr;
  if (row != nullptr && !key_in(row->scope).empty())
    stream.move_position({std::string{key_in(row->scope)}, row->instrument, row->change, row->pool});
}

void add_corrections(orders::order_stream& stream, const rule_book& rules) {
  for (const auto& [name, row] : rules.positions().rows())
    if (!key_in(row.scope).empty())
      stream.move_position({std::string{key_in(row.scope)}, row.instrument, row.correction, row.pool});
}

} // namespace cafnode::risk
