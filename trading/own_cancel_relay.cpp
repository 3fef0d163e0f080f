#include "trading/own_cancel_relay.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/kept_ledger.hpp"

#include <algorithm>
#include <set>

namespace cafnode::trading {

namespace {

orders::account_positions* account_of(const orders::order_records& records, const orders::kept_ledger& ledger) {
  const auto accounts = records.accounts();
  const auto found =
      std::ranges::find_if(accounts, [&ledger](const auto* account) { return account->has_ledger(ledger.name()); });
  return found != accounts.end() ? *found : nullptr;
}

std::vector<caf::actor> gates_of_account(const orders::order_records& records, const session::board& board,
                                         const orders::kept_ledger& ledger) {
  std::vector<caf::actor> gates;
  for (const auto& connection : connections_of_account(records, board, ledger))
    if (auto gate = session::gate_that_cancels(*connection))
      gates.push_back(std::move(gate));
  return gates;
}

} // namespace

std::vector<std::shared_ptr<const orders::kept_ledger>> deserted_ledgers(const orders::order_records& records,
                                                                         const session::board& board) {
  std::set<const orders::kept_ledger*> looked_after;
  for (const auto& connection : board.all())
    looked_after.insert(connection->orders().get());
  auto ledgers = records.opened();
  std::erase_if(ledgers, [&](const auto& ledger) { return looked_after.contains(ledger.get()); });
  return ledgers;
}

std::vector<std::shared_ptr<session::connection_record>> connections_of_account(const orders::order_records& records,
                                                                                const session::board& board,
                                                                                const orders::kept_ledger& ledger) {
  const auto* account = account_of(records, ledger);
  auto connections = board.all();
  std::erase_if(connections, [account](const auto& connection) {
    const auto its_ledger = connection->orders();
    return account == nullptr || !its_ledger || !account->has_ledger(its_ledger->name());
  });
  return connections;
}

bool own_cancel_relay::tick(orders::order_records& records, const session::board& board, base::time_point now) {
  auto before = std::exchange(by_ledger_, {});
  bool has_work = false;
  for (const auto& ledger : records.opened()) {
    if (ledger->book().unwanted().empty())
      continue;
    const auto owner = board.find(ledger->connection());
    const bool is_deserted = !owner || owner->orders() != ledger;
    if (!is_deserted && session::gate_that_cancels(*owner))
      continue;
    if (auto* account = is_deserted ? account_of(records, *ledger) : nullptr)
      account->note_deserted(ledger->name());
    by_ledger_.insert(before.extract(ledger->name()));
    const auto gates = gates_of_account(records, board, *ledger);
    if (!gates.empty())
      has_work = relay(*ledger, is_deserted, gates, by_ledger_[ledger->name()], now) || has_work;
  }
  return has_work;
}

bool own_cancel_relay::relay(const orders::kept_ledger& ledger, bool is_deserted, std::span<const caf::actor> gates,
                             orders_by_number& unwanted, base::time_point now) {
  const auto& book = ledger.book();
  std::erase_if(unwanted, [&book](const auto& entry) { return !book.live().contains(entry.first); });
  std::size_t under_way = 0;
  for (auto& [number, order] : unwanted) {
    order.tries.collect(order.since, answer_patience, now);
    under_way += order.tries.is_under_way() ? 1 : 0;
  }
  bool has_work = false;
  for (const auto number : book.unwanted()) {
    const auto& recorded = book.live().at(number);
    if (recorded.latest().is_over())
      continue;
    auto& order = unwanted.try_emplace(number, unwanted_order{now}).first->second;
    has_work = has_work || !order.tries.is_gone();
    if (order.tries.is_under_way() || under_way >= session::cancel_tries::under_way_max ||
        (!is_deserted && now - order.since < owner_patience))
      continue;
    auto report = recorded.latest().report;
    if (is_deserted) // its entry may have had another URL, and at this one the ID can be another order's
      report.order_id.clear();
    if (!order.tries.is_due(report, now))
      continue;
    order.tries.send(recorded.asked.instrument, report, gates, now);
    ++under_way;
  }
  return has_work;
}

} // namespace cafnode::trading
