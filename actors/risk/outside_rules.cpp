#include "actors/risk/outside_rules.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <set>

namespace cafnode::risk {

namespace {

using base::numeric;
using pool_and_key = std::pair<std::string, std::string>; // no key: the whole pool
using row_sizes = std::map<pool_and_key, numeric>;

constexpr std::size_t latest_ids_max = 256;
constexpr std::int64_t told_for_ms = 60'000;

/// How much of `size` has the sign of `change`; never negative.
numeric along(numeric size, numeric change) {
  return std::max(numeric{}, change > numeric{} ? size : -size);
}

numeric with_sign_of(numeric change, numeric amount) {
  return change > numeric{} ? amount : -amount;
}

numeric sum_of(const row_sizes& sizes) {
  numeric sum;
  for (const auto& [holder, size] : sizes)
    sum += size;
  return sum;
}

/// By weight, and in whole steps so that each holder can still close its rest. No share is above its weight.
row_sizes divide_by_size(numeric amount, row_sizes weights, numeric step) {
  constexpr int places_without_step = 8;
  auto weights_left = sum_of(weights);
  amount = std::min(amount, weights_left);
  for (auto& [holder, weight] : weights) {
    if (weight.is_zero())
      continue;
    const auto exact = multiply_divide(amount, weight, weights_left, base::rounding::nearest);
    weights_left += -weight;
    weight = std::clamp(step.is_zero() ? exact.rounded(places_without_step)
                                       : exact.rounded_to(step, base::rounding::nearest),
                        std::max(numeric{}, amount - weights_left), std::min(weight, amount));
    amount += -weight;
  }
  return weights;
}

position_holder holder_of(const pool_and_key& row) {
  return {row.second.empty() ? pool_scope(row.first) : key_scope(row.second), row.first};
}

bool is_new_trade(const outside_entry& entry, const foreign_trade& trade) {
  return trade.at_ms > entry.read_ms && (trade.at_ms > entry.traded_ms || CAFNODE_MUTANT(foreign_trade_counted_again) ||
                                         (trade.at_ms == entry.traded_ms && entry.latest_ids.size() < latest_ids_max &&
                                          std::ranges::count(entry.latest_ids, trade.id) == 0));
}

/// The rows of one instrument on one account, while one command changes them.
class account_rows {
public:
  account_rows(position_book& book, account_instrument place, const std::vector<std::string>& pools,
               const std::vector<held_size>& held, std::vector<row_change>& changes)
      : book_{book}, place_{std::move(place)}, pools_{pools}, changes_{changes} {
    for (const auto& each : held)
      if (each.instrument == place_.second)
        sizes_[{each.pool, each.key}] += each.size;
    for (const auto& [name, row] : book.rows())
      if (row.instrument == place_.second && std::ranges::count(pools, row.pool) != 0)
        sizes_.try_emplace({row.pool, std::string{key_in(row.scope)}}); // it may be flat, and doubted
  }

  /// Null: there is no room.
  outside_entry* open_entry() {
    auto* entry = book_.open_outside(place_);
    for (const auto& pool : pools_)
      if (entry != nullptr && std::ranges::count(entry->pools, pool) == 0)
        entry->pools.push_back(pool);
    return entry;
  }

  [[nodiscard]] numeric outside() const { return book_.outside_size(place_, pools_); }

  /// How much of the pools' position a change has closed, if `outside` holds `outside_after` with it.
  [[nodiscard]] numeric reduction_by(numeric change, numeric outside_after) const {
    const auto account_before = sum_of(rows_of(false)) + outside_after - change;
    return std::min({change.magnitude(), along(outside_after, change), along(-account_before, change)});
  }

  /// Nobody knows whose position it was, so each row on that side may have lost all of it.
  void doubt(const account_trade& trade) {
    const auto of_pools = reduction_by(trade.change, outside());
    const auto of_keys = keys_part_of(of_pools, trade.change);
    for (const auto& [row, size] : sizes_) {
      const auto* entry = book_.find(holder_of(row).scope, row.first, place_.second);
      const auto before = entry != nullptr ? entry->doubt : numeric{};
      const auto more = std::min(row.second.empty() ? of_pools : of_keys, along(-size - before, trade.change));
      // Another program that trades around zero would raise an alert each time.
      const bool was_told = entry != nullptr && entry->cause == position_cause::trade &&
                            (!before.is_zero() || trade.at_ms < entry->at_ms + told_for_ms);
      if (!more.is_zero() && (entry == nullptr || !entry->restricts()))
        apply({holder_of(row), place_.second, trade, {}, before + with_sign_of(trade.change, more), !was_told},
              position_cause::trade);
    }
  }

  /// No row can have lost more than `lacking`, which has the sign of the trades that took it. A trade in the same
  /// direction as a doubt leaves it alone, since an operator may have set the pool and not yet its keys.
  void limit_doubts(const account_trade& trade, numeric lacking, bool of_any_side) {
    for (const auto& [row, size] : sizes_) {
      const auto* entry = book_.find(holder_of(row).scope, row.first, place_.second);
      if (entry == nullptr || (!of_any_side && !along(entry->doubt, trade.change).is_zero()))
        continue;
      if (const auto left = std::clamp(entry->doubt, std::min(numeric{}, lacking), std::max(numeric{}, lacking));
          left != entry->doubt)
        apply({holder_of(row), place_.second, trade, {}, left}, position_cause::trade);
    }
  }

  /// Positions without a key go first, since no strategy relies on them.
  void take_out(const account_trade& trade, numeric step, position_cause cause) {
    const auto of_pools = reduction_by(trade.change, outside());
    const auto of_keys = keys_part_of(of_pools, trade.change);
    row_sizes shares;
    for (auto [group, amount] : {std::pair{keyless_rows(), of_pools - of_keys}, std::pair{rows_of(true), of_keys}}) {
      for (auto& [row, size] : group)
        size = along(-size, trade.change);
      for (const auto& [row, share] : divide_by_size(amount, std::move(group), step)) {
        shares[{row.first, {}}] += share;
        if (!row.second.empty())
          shares[row] += share;
      }
    }
    for (const auto& [row, share] : shares)
      if (!share.is_zero())
        apply({holder_of(row), place_.second, trade, with_sign_of(trade.change, share)}, cause);
  }

  /// Gives the pool some of `outside`. After an operator's exit, that is at most what makes the pool flat again.
  void transfer(const std::string& pool, const account_trade& trade, position_cause cause) {
    auto amount = std::min(trade.change.magnitude(), along(outside(), trade.change));
    if (cause == position_cause::operator_close)
      amount = std::min(amount, along(-keyless_rows()[{pool, {}}], trade.change));
    if (!amount.is_zero())
      apply({{pool_scope(pool), pool}, place_.second, trade, with_sign_of(trade.change, amount)}, cause);
  }

private:
  /// What of a reduction neither `outside` nor the positions without a key can bear.
  [[nodiscard]] numeric keys_part_of(numeric reduction, numeric change) const {
    return std::min(reduction, along(sum_of(keyless_rows()) + outside(), change));
  }

  [[nodiscard]] row_sizes rows_of(bool are_keys) const {
    auto rows = sizes_;
    std::erase_if(rows, [are_keys](const auto& each) { return each.first.second.empty() == are_keys; });
    return rows;
  }

  [[nodiscard]] row_sizes keyless_rows() const {
    row_sizes rows;
    for (const auto& [row, size] : sizes_)
      rows[{row.first, {}}] += row.second.empty() ? size : -size;
    return rows;
  }

  void apply(row_change change, position_cause cause) {
    if (book_.apply(change, cause))
      changes_.push_back(std::move(change));
  }

  position_book& book_;
  account_instrument place_;
  const std::vector<std::string>& pools_;
  std::vector<row_change>& changes_;
  row_sizes sizes_; // before the command
};

/// The new trades of one instrument as one trade, at the average price of those on its side.
account_trade add_trades(outside_entry& entry, const std::string& instrument,
                         const std::vector<foreign_trade>& trades) {
  account_trade sum;
  std::vector<const foreign_trade*> added;
  for (const auto& trade : trades) {
    if (trade.instrument != instrument || !is_new_trade(entry, trade))
      continue;
    if (trade.at_ms > entry.traded_ms)
      entry.latest_ids.clear();
    entry.latest_ids.push_back(trade.id);
    entry.traded_ms = sum.at_ms = std::max(entry.traded_ms, trade.at_ms);
    sum.change += trade.change;
    added.push_back(&trade);
  }
  entry.beside += sum.change;
  numeric amount;
  for (const auto* trade : added)
    if (const auto more = along(trade->change, sum.change); !more.is_zero())
      sum.price += multiply_divide(trade->price - sum.price, more, amount += more, base::rounding::nearest);
  return sum;
}

void follow_others(account_rows& rows, const account_trade& trade, bool is_shared) {
  if (is_shared)
    return rows.limit_doubts(trade, {}, true);
  if (trade.change.is_zero())
    return;
  rows.limit_doubts(trade, rows.outside(), false);
  rows.doubt(trade);
}

void take_reading(account_rows& rows, const position_reading& reading, bool is_shared) {
  auto* entry = rows.open_entry();
  if (entry == nullptr)
    return;
  const auto change = reading.beside - entry->beside;
  // A node's first comparison can take fills for an earlier holding while it still lacks them.
  if (!reading.is_confirmed && !is_shared && !rows.reduction_by(change, rows.outside() + change).is_zero())
    return;
  entry->beside = reading.beside;
  entry->read_ms = reading.at_ms;
  follow_others(rows, {.change = change, .at_ms = reading.at_ms}, is_shared);
}

} // namespace

bool is_news(const position_book& book, const std::string& account, const foreign_trade& trade) {
  const auto known = book.outside().find({account, trade.instrument});
  return known == book.outside().end() || is_new_trade(known->second, trade);
}

bool is_news(const position_book& book, const std::string& account, const position_reading& reading) {
  const auto known = book.outside().find({account, reading.instrument});
  if (known == book.outside().end())
    return !reading.has_ended && !reading.beside.is_zero();
  const auto& entry = known->second;
  const bool is_latest = reading.is_confirmed && reading.at_ms > entry.read_ms && reading.complete_ms > entry.traded_ms;
  if (reading.has_ended || entry.read_ms != 0)
    return reading.has_ended || (is_latest && reading.beside != entry.beside);
  // The first reading need not be the latest: others may never pause, and an earlier holding matters more.
  return is_latest || (!reading.beside.is_zero() && reading.beside != entry.beside);
}

std::vector<row_change> book_outside(position_book& book, const command::outside_changed& what) {
  std::vector<row_change> changes;
  const auto rows_of = [&](const std::string& instrument) {
    return account_rows{book, {what.account, instrument}, what.pools, what.held, changes};
  };
  std::set<std::string> traded;
  for (const auto& trade : what.trades)
    traded.insert(trade.instrument);
  // Readings are older than the trades that came with them.
  for (const auto& reading : what.readings) {
    auto rows = rows_of(reading.instrument);
    if (reading.has_ended)
      book.drop_outside({what.account, reading.instrument});
    else if (is_news(book, what.account, reading))
      take_reading(rows, reading, what.is_shared);
    else if (what.is_shared)
      follow_others(rows, {.at_ms = reading.at_ms}, true);
  }
  for (const auto& instrument : traded) {
    auto rows = rows_of(instrument);
    if (auto* entry = rows.open_entry())
      follow_others(rows, add_trades(*entry, instrument, what.trades), what.is_shared);
  }
  return changes;
}

std::vector<row_change> book_move(position_book& book, const command::position_moved& what) {
  std::vector<row_change> changes;
  account_rows rows{book, {what.account, what.instrument}, what.pools, what.held, changes};
  const account_trade trade{what.change, what.price, what.fee, what.fee_currency, what.at_ms};
  auto* entry = rows.open_entry();
  if (entry == nullptr || what.pools.empty())
    return changes;
  if (is_transfer(what.cause)) {
    rows.transfer(what.pools.front(), trade, what.cause);
    return changes;
  }
  if (what.at_ms > entry->read_ms) { // else a reading has brought it to `outside` already
    entry->beside += what.change;
    entry->traded_ms = std::max(entry->traded_ms, what.at_ms);
  }
  rows.take_out(trade, what.step, what.cause);
  rows.limit_doubts(trade, rows.outside(), true);
  return changes;
}

} // namespace cafnode::risk
