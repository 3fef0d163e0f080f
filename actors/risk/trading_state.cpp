#include "actors/risk/trading_state.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/order_stream.hpp"
#include "actors/orders/transfers.hpp"
#include "actors/risk/position_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::risk {

namespace {

using orders::position_table;

void add_sizes(holder_sizes& to, const std::string& instrument, const position_table::rows_by_key& rows) {
  for (const auto& [key, row] : rows)
    if (!row.size().is_zero())
      to[{instrument, key}] = row.size();
}

holder_sizes sizes_in(const position_table& positions, std::string_view pool, const std::string& instrument) {
  holder_sizes sizes;
  add_sizes(sizes, instrument, positions.rows_of(pool, instrument));
  return sizes;
}

std::vector<held_size> held_sizes(const position_table& positions, const std::vector<std::string>& pools,
                                  const std::set<std::string>& instruments) {
  std::vector<held_size> sizes;
  for (const auto& pool : std::set<std::string>{pools.begin(), pools.end()})
    for (const auto& instrument : instruments)
      for (const auto& [key, row] : positions.rows_of(pool, instrument))
        if (!row.size().is_zero())
          sizes.push_back({instrument, pool, key, row.size()});
  return sizes;
}

std::set<std::string> instruments_in(const command::outside_changed& what) {
  std::set<std::string> instruments;
  for (const auto& trade : what.trades)
    instruments.insert(trade.instrument);
  for (const auto& reading : what.readings)
    instruments.insert(reading.instrument);
  return instruments;
}

/// The shares that the command can change.
orders::position_shares shares_at_stake(const position_table& positions, const command::any& what) {
  const auto* set = std::get_if<command::set_position>(&what);
  const auto* moved = std::get_if<command::position_moved>(&what);
  const auto instrument = set != nullptr ? set->instrument : moved != nullptr ? moved->instrument : std::string{};
  orders::position_shares shares;
  if (!std::holds_alternative<command::outside_changed>(what)) // it changes only doubts
    for (const auto& pool : pools_of_position(what))
      orders::add_shares(shares, positions, pool, instrument);
  return shares;
}

std::string_view transfer_word(position_cause cause) noexcept {
  if (cause == position_cause::liquidation || cause == position_cause::deleveraging)
    return to_string(cause);
  return cause == position_cause::expiry || cause == position_cause::settlement ? "expiry" : "outside";
}

/// What the transfers of one command have in common.
orders::transfer transfer_pattern(const command::any& what) {
  orders::transfer pattern;
  if (const auto* set = std::get_if<command::set_position>(&what))
    pattern = {.at_ms = set->at_ms, .cause = "set", .price = set->price.value_or(base::numeric{})};
  else if (const auto* replaced = std::get_if<command::pool_replaced>(&what))
    pattern = {.at_ms = replaced->at_ms, .cause = "moved", .reference = replaced->from + " to " + replaced->to};
  else if (const auto* moved = std::get_if<command::position_moved>(&what))
    pattern = {.at_ms = moved->at_ms,
               .cause = std::string{transfer_word(moved->cause)},
               .price = moved->price,
               .reference = moved->cause == position_cause::expiry ? std::string{} : moved->id};
  return pattern;
}

} // namespace

/// The rules know no ledger, so a command about a position gets what it needs of them.
void trading_state::add_holdings(command::any& what) const {
  const auto& positions = records_.positions();
  if (auto* set = std::get_if<command::set_position>(&what)) {
    set->held = positions.find(set->pool, key_in(set->scope), set->instrument).size();
    const auto* row = rules_.positions().find(set->scope, set->pool, set->instrument);
    set->is_cost_void = row != nullptr && !row->unknown_word.empty();
    set->has_orders = has_orders_that_may_trade(records_.ledgers_of(set->pool), key_in(set->scope), set->instrument);
  } else if (auto* moved = std::get_if<command::position_moved>(&what)) {
    moved->holders = holders_of(*moved, rules_, records_);
    moved->held = held_sizes(positions, moved->pools, {moved->instrument});
  } else if (auto* changed = std::get_if<command::outside_changed>(&what)) {
    changed->held = held_sizes(positions, changed->pools, instruments_in(*changed));
  } else if (auto* replaced = std::get_if<command::pool_replaced>(&what)) {
    std::set<std::string> instruments;
    for (const auto& [instrument, rows] : positions.rows_of(replaced->from))
      instruments.insert(instrument);
    replaced->held = held_sizes(positions, {replaced->from}, instruments);
  }
}

void trading_state::book_profits(const command::any& what, const rule_result& result) {
  if (const auto* replaced = std::get_if<command::pool_replaced>(&what)) {
    auto* from = profits_(replaced->from);
    auto* to = profits_(replaced->to);
    if (from != nullptr && to != nullptr)
      move_profits(*from, *to);
    return;
  }
  const auto* moved = std::get_if<command::position_moved>(&what);
  std::vector<pool_profits> pools;
  for (const auto& pool : pools_of_position(what))
    if (auto* book = profits_(pool))
      pools.push_back(
          {pool, book, moved != nullptr ? sizes_in(records_.positions(), pool, moved->instrument) : holder_sizes{}});
  book_position(pools, what, result.changes);
}

rule_result trading_state::apply(command::any what, const std::string& sender) {
  if (const auto* pool = booked_pool(what)) {
    const auto* booked = std::get_if<command::book_profit>(&what);
    if (auto* book = profits_(*pool))
      book_command(
          *book, booked != nullptr ? sizes_in(records_.positions(), *pool, booked->instrument) : holder_sizes{}, what);
    return {};
  }
  add_holdings(what);
  if (const auto* moved = std::get_if<command::position_moved>(&what);
      moved != nullptr && moved->cause == position_cause::expiry) // a ledger has just dropped the instrument
    orders::date_transfers(records_, moved->at_ms);
  const auto last_position = rules_.positions().last();
  auto result = rules_.apply(what, sender);
  const bool has_moved_pool = std::holds_alternative<command::pool_replaced>(what) && result.refusal.empty();
  if (rules_.positions().last() != last_position || has_moved_pool) {
    const auto before = shares_at_stake(records_.positions(), what);
    set_transfers(records_.positions(), rules_);
    auto pattern = transfer_pattern(what);
    pattern.occasion = fmt::format("{} {}", pattern.at_ms, rules_.positions().last());
    orders::add_transfers(records_, before, shares_at_stake(records_.positions(), what), std::move(pattern));
    book_profits(what, result);
  }
  if (const auto& stream = records_.stream(); stream && std::holds_alternative<command::create_key>(what))
    stream->keep_keys([this](const std::string& key) { return rules_.keys().contains(key); });
  return result;
}

void set_transfers(position_table& positions, const rule_book& rules) {
  std::vector<orders::key_position> transfers;
  for (const auto& [name, row] : rules.positions().rows())
    if (!row.correction.is_zero())
      transfers.push_back({std::string{key_in(row.scope)}, row.instrument, row.correction, row.pool});
  positions.set_transfers(std::move(transfers));
}

void book_fill(profit_book& profits, const position_table& positions, std::string_view pool, std::string_view key,
               const orders::told_fill& fill) {
  const auto book_for = [&](std::string_view holder) {
    book_fill(profits, {fill.instrument, std::string{holder}}, positions.find(pool, holder, fill.instrument).size(),
              fill.side, fill.what);
  };
  book_for({});
  if (!key.empty())
    book_for(key);
}

holder_sizes sizes_of(const position_table& positions, std::string_view pool) {
  holder_sizes sizes;
  for (const auto& [instrument, rows] : positions.rows_of(pool))
    add_sizes(sizes, instrument, rows);
  return sizes;
}

std::vector<std::string> verify(const rule_book& rules, const orders::order_records& records) {
  std::vector<std::string> findings;
  for (const auto& [number, lease] : rules.leases())
    if (number > rules.last_lease() || lease.holders.empty() || rules.find_key(lease.key) == nullptr)
      findings.push_back(fmt::format("lease {} of the key {}", number, lease.key));
  for (const auto& [key, line] : rules.lines())
    if (const auto* lease = entry_of(rules.leases(), line.lease);
        lease != nullptr ? lease->key != key : line.lease != 0 || line.holder != 0)
      findings.push_back("the holder of the key " + key);
  for (const auto& [scope, flatten] : rules.flattens())
    if (!rules.halts().contains(scope))
      findings.push_back("the halt of the flatten of " + scope);
  for (const auto& [name, row] : rules.positions().rows())
    if (row.number > rules.positions().last() || (row.is_certain && !row.doubt.is_zero()))
      findings.push_back(fmt::format("the row of {} for {}", row.scope, position_name(row.instrument, row.pool)));
  auto recounted = records.recount_positions();
  set_transfers(recounted, rules);
  for (const auto& row : records.positions().differences_from(recounted))
    findings.push_back(fmt::format("the position of {} in {}", row.key.empty() ? "the pool" : "the key " + row.key,
                                   position_name(row.instrument, row.pool)));
  return findings;
}

} // namespace cafnode::risk
