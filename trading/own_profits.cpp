#include "trading/own_profits.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/written.hpp"
#include "actors/risk/rule_fields.hpp"

namespace cafnode::trading {

namespace {

std::string profits_note(const std::string& ledger) {
  return "profits " + ledger;
}

std::vector<risk::holder_name> holders_of(const orders::told_fill& fill) {
  std::vector<risk::holder_name> all{{fill.instrument, {}}};
  if (orders::is_keyed_id(fill.id))
    all.emplace_back(fill.instrument, orders::key_of_id(fill.id));
  return all;
}

/// `sizes` are those after all of `fills`, but for instruments that have `expired` since.
void book_fills(risk::profit_book& profits, const std::vector<orders::told_fill>& fills, risk::holder_sizes sizes,
                const std::set<std::string>& expired) {
  for (const auto& each : fills)
    for (const auto& holder : holders_of(each))
      if (!expired.contains(each.instrument))
        sizes[holder] += -each.what.position_change(each.side);
      else if (const auto row = profits.rows.find(holder); row != profits.rows.end())
        sizes[holder] = row->second.total.size;
  for (const auto& each : fills) {
    for (const auto& holder : holders_of(each))
      risk::book_fill(profits, holder, sizes[holder] += each.what.position_change(each.side), each.side, each.what);
    profits.last_fill = each.number;
  }
}

} // namespace

own_profits::kept_book& own_profits::book_of(const std::string& ledger) {
  const auto [at, is_new] = books_.try_emplace(ledger);
  if (risk::profit_book stored; is_new && orders::read_record(records_->note(profits_note(ledger)), stored)) {
    at->second.stored_fill = stored.last_fill;
    at->second.profits = std::move(stored);
  }
  return at->second;
}

void own_profits::take_fills() {
  constexpr std::size_t page = 256; // fills wait while the records are read
  for (auto fills = records_->fills_after(last_fill_, page); !fills.empty();
       fills = records_->fills_after(last_fill_, page))
    for (auto& each : fills) {
      last_fill_ = each.number;
      if (auto& kept = book_of(each.ledger); each.number > kept.profits.last_fill)
        kept.waiting.push_back(std::move(each));
    }
}

own_profits::kept_book& own_profits::catch_up(const orders::kept_ledger& ledger, const risk::rule_book& rules,
                                              risk::which_orders which, risk::pool_holdings& to) {
  auto& kept = book_of(ledger.name());
  std::set<std::string> expired;
  take_fills(); // most of them while the ledger is free
  ledger.read([&](const orders::ledger& book) {
    take_fills();
    risk::add_sizes(to.sizes, book);
    risk::add_orders(to.orders, book, which);
    for (const auto& each : kept.waiting)
      if (!book.positions().contains(each.instrument))
        expired.insert(each.instrument);
  });
  risk::add_sizes(to.sizes, rules.version() < followed_.version() ? followed_ : rules, ledger.connection());
  if (!kept.waiting.empty())
    book_fills(kept.profits, std::exchange(kept.waiting, {}), to.sizes, expired);
  if (kept.stored_fill != kept.profits.last_fill && last_fill_ >= kept.stored_fill + store_every)
    store(ledger.name(), kept);
  return kept;
}

void own_profits::store(const std::string& ledger, kept_book& kept) {
  constexpr std::size_t note_bytes_max = 1'000'000; // a record of the journal has 1 MiB at most
  kept.stored_fill = kept.profits.last_fill;
  // Thousands of open positions do not fit. A restart then says that their cost is unknown.
  if (auto bytes = orders::record_of(kept.profits); bytes.size() <= note_bytes_max)
    records_->write_note(profits_note(ledger), std::move(bytes));
}

void own_profits::read(const orders::kept_ledger& ledger, const risk::rule_book& rules, risk::which_orders which,
                       risk::pool_holdings& to) {
  const std::lock_guard guard{mutex_};
  to.profits = catch_up(ledger, rules, which, to).profits;
}

void own_profits::book(const orders::kept_ledger& ledger, const risk::rule_book& rules,
                       const std::vector<risk::command::any>& bookings) {
  const std::lock_guard guard{mutex_};
  risk::pool_holdings now;
  auto& kept = catch_up(ledger, rules, risk::which_orders::none, now);
  for (const auto& each : bookings)
    risk::book_command(kept.profits, now.sizes, each);
  store(ledger.name(), kept);
  static_cast<void>(records_->sync_notes());
}

void own_profits::follow(const risk::rule_book& before, const risk::rule_book& after, const risk::command::any& what,
                         const risk::rule_result& result) {
  const std::lock_guard guard{mutex_};
  const auto names = risk::pools_of_position(what);
  auto ledgers = records_->opened();
  std::erase_if(ledgers, [&names](const auto& each) { return std::ranges::count(names, each->connection()) == 0; });
  std::vector<risk::pool_profits> pools;
  for (const auto& each : ledgers) {
    risk::pool_holdings now;
    auto& kept = catch_up(*each, before, risk::which_orders::none, now);
    pools.push_back({std::string{each->connection()}, &kept.profits, std::move(now.sizes)});
  }
  risk::book_position(pools, what, result.changes);
  followed_ = after;
  for (const auto& each : ledgers)
    store(each->name(), book_of(each->name()));
}

} // namespace cafnode::trading
