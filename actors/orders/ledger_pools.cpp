#include "actors/orders/ledger_pools.hpp"

#include "actors/orders/transfers.hpp"

namespace cafnode::orders {

namespace {

std::string pool_note(std::string_view ledger) {
  return "pool " + std::string{ledger};
}

std::vector<key_position> transfers_in(const position_table& positions) {
  std::vector<key_position> transfers;
  for (const auto& [pool, instruments] : positions.by_pool())
    for (const auto& [instrument, rows] : instruments)
      for (const auto& [key, row] : rows)
        if (!row.transferred.is_zero())
          transfers.push_back({key, instrument, row.transferred, pool});
  return transfers;
}

} // namespace

std::string pool_of_ledger(const order_records& records, std::string_view ledger) {
  auto noted = records.note(pool_note(ledger));
  return noted.empty() ? std::string{connection_of_ledger(ledger)} : noted;
}

void separate_other_accounts(order_records& records, std::string_view connection,
                             const std::set<std::string, std::less<>>& ledgers) {
  if (records.positions().has_pools())
    return;
  bool has_changed = false;
  for (const auto& ledger : records.ledger_names()) {
    if (connection_of_ledger(ledger) != connection)
      continue;
    auto pool = ledgers.contains(ledger) ? std::string{} : ledger.substr(ledger.rfind('/') + 1);
    if (pool != records.note(pool_note(ledger))) {
      records.write_note(pool_note(ledger), std::move(pool));
      has_changed = true;
    }
  }
  if (!has_changed)
    return;
  const auto before = all_shares(records.positions());
  auto transfers = transfers_in(records.positions());
  records.positions() = records.recount_positions();
  records.positions().set_transfers(std::move(transfers));
  add_transfers(records, before, all_shares(records.positions()), {.cause = "moved"});
}

} // namespace cafnode::orders
