#include "trading/profit_notes.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/ledger_pools.hpp"
#include "actors/orders/written.hpp"
#include "actors/risk/rule_fields.hpp"
#include "actors/risk/trading_state.hpp"
#include "migrate/old_journal.hpp"

#include <algorithm>

namespace cafnode::trading {

namespace {

using fills_by_ledger = std::map<std::string, std::uint64_t>;

std::string profits_note(std::string_view name) {
  return "profits " + std::string{name};
}

/// By connection, oldest first. `booked` has the latest fill of each ledger that is in its book.
std::map<std::string, std::vector<orders::told_fill>> unbooked_fills(const orders::order_records& records,
                                                                     fills_by_ledger booked) {
  constexpr std::size_t page = 1'024;
  std::map<std::string, std::vector<orders::told_fill>> unbooked;
  std::uint64_t last = 0;
  for (auto fills = records.fills_after(last, page); !fills.empty(); fills = records.fills_after(last, page))
    for (auto& fill : fills)
      if (last = fill.number; fill.number > booked[fill.ledger])
        unbooked[std::string{orders::connection_of_ledger(fill.ledger)}].push_back(std::move(fill));
  return unbooked;
}

std::vector<risk::holder_name> holders_of(const orders::told_fill& fill) {
  std::vector<risk::holder_name> holders{{fill.instrument, {}}};
  if (orders::is_keyed_id(fill.id))
    holders.emplace_back(fill.instrument, orders::key_of_id(fill.id));
  return holders;
}

/// The table has all of `fills` already, or has dropped their instrument at its expiry.
void book_again(risk::profit_book& profits, const orders::position_table& positions, const std::string& connection,
                const std::vector<orders::told_fill>& fills) {
  auto sizes = risk::sizes_of(positions, connection);
  for (const auto& fill : fills)
    for (const auto& holder : holders_of(fill))
      if (!positions.rows_of(connection, fill.instrument).empty())
        sizes[holder] += -fill.what.position_change(fill.side);
      else if (const auto* row = risk::entry_of(profits.rows, holder))
        sizes[holder] = row->total.size;
  for (const auto& fill : fills) {
    for (const auto& holder : holders_of(fill))
      risk::book_fill(profits, holder, sizes[holder] += fill.what.position_change(fill.side), fill.side, fill.what);
    profits.last_fill = std::max(profits.last_fill, fill.number);
  }
}

} // namespace

profit_notes::profit_notes(orders::order_records& records) : records_{records} {
  fills_by_ledger booked;
  for (const auto& ledger : records.ledger_names()) {
    const auto connection = orders::connection_of_ledger(ledger);
    auto& book = books_[std::string{connection}];
    risk::profit_book stored;
    if (orders::read_record(records.note(profits_note(connection)), stored)) {
      booked[ledger] = book.stored_fill = stored.last_fill;
      book.profits = std::move(stored);
    } else if (auto of_ledger = migrate::profits_of_ledger(records, ledger)) {
      booked[ledger] = of_ledger->last_fill;
      book.profits.last_fill = std::max(book.profits.last_fill, of_ledger->last_fill);
      risk::move_profits(*of_ledger, book.profits);
    }
    if (orders::pool_of_ledger(records, ledger) != connection) // its fills are not in the connection's sizes
      booked[ledger] = UINT64_MAX;
  }
  for (const auto& [connection, fills] : unbooked_fills(records, std::move(booked)))
    book_again(book_of(connection), records.positions(), connection, fills);
}

risk::profit_book& profit_notes::book_of(std::string_view connection) {
  const auto found = books_.find(connection);
  return (found != books_.end() ? found->second : books_[std::string{connection}]).profits;
}

void profit_notes::store(const std::string& connection) {
  auto& book = books_[connection];
  book.stored_fill = book.profits.last_fill;
  records_.write_note(profits_note(connection), orders::record_of(book.profits));
}

void profit_notes::store_overdue() {
  const auto last_fill = records_.fill_numbers().second;
  for (const auto& [connection, book] : books_)
    if (book.stored_fill != book.profits.last_fill && last_fill >= book.stored_fill + store_every)
      store(connection);
}

} // namespace cafnode::trading
