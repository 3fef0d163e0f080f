#include "actors/orders/position_table.hpp"

#include "actors/orders/ledger.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::orders {

namespace {

template<class Value>
Value& open_entry(position_table::by_name<Value>& table, std::string_view name) {
  const auto found = table.lower_bound(name);
  return (found != table.end() && found->first == name ? found : table.emplace_hint(found, name, Value{}))->second;
}

template<class Value>
const Value& entry_or_empty(const position_table::by_name<Value>& table, std::string_view name) {
  static const Value empty{};
  const auto found = table.find(name);
  return found == table.end() ? empty : found->second;
}

} // namespace

position_table::rows_by_key& position_table::open(std::string_view pool, std::string_view instrument) {
  stamp_.renew();
  return open_entry(open_entry(rows_, pool), instrument);
}

void position_table::drop_if_empty(std::string_view pool, std::string_view instrument) {
  const auto is_empty = [](const auto& each) { return each.second.filled.is_zero() && each.second.size().is_zero(); };
  if (std::ranges::all_of(rows_of(pool, instrument), is_empty))
    open_entry(rows_, pool).erase(std::string{instrument});
}

void position_table::add_ledger(std::string_view connection, const ledger& stored) {
  for (const auto& [instrument, size] : stored.sums().all())
    open(pool_of(connection), instrument)[{}].filled += size;
  for (const auto& [key, sizes] : stored.sums().by_key())
    for (const auto& [instrument, size] : sizes)
      if (!size.is_zero() && !CAFNODE_MUTANT(stream_position_unsaved))
        open(pool_of(connection), instrument)[key].filled += size;
}

void position_table::add_fill(std::string_view connection, std::string_view key, std::string_view instrument,
                              base::numeric change) {
  auto& rows = open(pool_of(connection), instrument);
  open_entry(rows, {}).filled += change;
  if (!key.empty())
    open_entry(rows, key).filled += change;
}

void position_table::expire(std::string_view connection, const ledger& holder, std::string_view instrument) {
  for (auto& [key, held] : open(pool_of(connection), instrument))
    held.filled += -holder.sums().of(key, instrument);
  drop_if_empty(pool_of(connection), instrument);
}

void position_table::set_transfers(std::vector<key_position> transfers) {
  const auto before = std::exchange(transfers_, std::move(transfers));
  for (const auto& transfer : before)
    open(transfer.pool, transfer.instrument)[transfer.key].transferred = {};
  for (const auto& transfer : transfers_)
    open(transfer.pool, transfer.instrument)[transfer.key].transferred = transfer.size;
  for (const auto& transfer : before)
    drop_if_empty(transfer.pool, transfer.instrument);
}

position_table::row position_table::find(std::string_view pool, std::string_view key,
                                         std::string_view instrument) const {
  return entry_or_empty(rows_of(pool, instrument), key);
}

const position_table::rows_by_key& position_table::rows_of(std::string_view pool, std::string_view instrument) const {
  return entry_or_empty(rows_of(pool), instrument);
}

const position_table::rows_by_instrument& position_table::rows_of(std::string_view pool) const {
  return entry_or_empty(rows_, pool);
}

bool position_table::has_position(std::string_view pool) const {
  return std::ranges::any_of(rows_of(pool), [](const auto& instrument) {
    return std::ranges::any_of(instrument.second, [](const auto& held) { return !held.second.size().is_zero(); });
  });
}

position_table::row position_table::without_key(const rows_by_key& rows) noexcept {
  row rest = entry_or_empty(rows, {});
  const bool has_transfers = !rest.transferred.is_zero();
  for (const auto& [key, held] : rows)
    if (!key.empty()) {
      rest.filled += -held.filled;
      rest.transferred += has_transfers ? -held.transferred : base::numeric{};
    }
  return rest;
}

std::vector<key_position> position_table::differences_from(const position_table& other) const {
  std::vector<key_position> differences;
  for (const auto* table : {this, &other})
    for (const auto& [pool, instruments] : table->rows_)
      for (const auto& [instrument, keys] : instruments) {
        const auto& compared = (table == this ? other : *this).rows_of(pool, instrument);
        for (const auto& [key, held] : keys) {
          const auto& twin = entry_or_empty(compared, key);
          const bool is_named = table != this && compared.contains(key);
          if ((held.filled != twin.filled || held.transferred != twin.transferred) && !is_named)
            differences.push_back({key, instrument, (table == this ? held : twin).size(), pool});
        }
      }
  return differences;
}

} // namespace cafnode::orders
