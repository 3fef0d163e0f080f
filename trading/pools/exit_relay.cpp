#include "trading/pools/exit_relay.hpp"

#include "actors/orders/checked_time.hpp"
#include "actors/pool/plan/distribution.hpp"
#include "actors/session/messages.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"
#include "trading/pools/exit_rules.hpp"

namespace cafnode::pool {

const orders::intent* exit_relay::find_unanswered(const pool_spec& pool, const orders::ledger& book,
                                                  const std::string& label) const {
  const auto* order = row_of(book.live(), book.number_of(label));
  if (order == nullptr || !order->is_wanted || order->attempts.size() != 1 || order->latest().is_known() ||
      order->latest().is_over() || !order->latest().refusal.empty())
    return nullptr;
  const auto& terms = order->asked;
  return is_immediate(terms) && !terms.trigger &&
                 closes_account(at_.picture.state, pool, terms, sessions_.instruments(pool.exchange).get(),
                                unanswered_takers(book, terms, order->number)) &&
                 !has_entry_near_market(at_, pool, terms)
             ? order
             : nullptr;
}

void exit_relay::tick() {
  std::erase_if(received_, [this](const received_exit& each) { return *each.is_sent || at_.now() >= each.until; });
  for (const auto& each : received_)
    repeat(each);
  for (const auto& [name, here] : sessions_.all()) {
    std::erase_if(here.tenure()->repeated_exits, [&session = here](const std::string& label) {
      return session.record->orders()->book().find_attempt(label) == nullptr;
    });
    if (here.is_silent() && !CAFNODE_MUTANT(exit_not_relayed))
      hand_over(name, here);
  }
  std::erase_if(current_ms_, [this](const auto& each) {
    const auto* here = row_of(sessions_.all(), each.first);
    return here == nullptr || !here->is_silent();
  });
}

void exit_relay::note_witness(const testimony& told) {
  if (told.current_ms != 0)
    current_ms_[told.connection][told.witness] = told.current_ms;
}

std::string exit_relay::witness_after(const std::string& connection, const pool_spec& pool, std::int64_t at_ms) const {
  if (const auto* by_node = row_of(current_ms_, connection))
    for (const auto& each : responders(at_.tables(), at_.picture.seen, pool, {}, {})) {
      const auto& node = at_.tables().connections.at(each.connection).node;
      if (const auto* current_ms = row_of(*by_node, node); current_ms != nullptr && *current_ms > at_ms)
        return node;
    }
  return {};
}

void exit_relay::hand_over(const std::string& connection, const berth& silent) {
  const auto& pool = silent.pool();
  const auto& book = silent.record->orders()->book();
  const auto& logged = at_.picture.state.ledger(connection)->book();
  auto& tenure = *silent.tenure();
  for (const auto& [number, order] : book.live()) {
    const auto& attempt = order.latest();
    const auto& label = attempt.report.label;
    const auto exchange_ms = at_.stamp_ms() + tenure.exchange_lead_ms;
    const auto age_ms = orders::checked_ms(base::to_unix_ms(at_.self.now().wall), exchange_ms) - attempt.planned_ms;
    if (!order.asked.reduce_only || attempt.is_known() || attempt.is_over() || age_ms < unanswered_for.count() ||
        tenure.repeated_exits.contains(label))
      continue;
    // Without its record, this node is cut off from the others too, and its successor takes the repetition.
    if (logged.find_attempt(label) != nullptr) {
      const auto sent_ms = exchange_ms - age_ms;
      const auto node = witness_after(connection, pool, sent_ms + way_ms);
      if (node.empty() || !silent.is_current() || find_unanswered(pool, book, label) == nullptr)
        continue;
      // Its user's deadline may be earlier than the ledger's, by half of `valid_for`.
      const auto until_ms = std::min(attempt.valid_until_ms, sent_ms + silent.exchange().orders.valid_for.count() / 2);
      keepers_.tell(node, parcel_of(unanswered_exit{connection, label, sent_ms, until_ms}));
    }
    tenure.repeated_exits.insert(label);
    // Else the first copy could arrive when the network is back, and close a later position.
    process::tell(at_.self, silent.record->client(), session::connection_silent{std::chrono::milliseconds{age_ms}});
  }
}

void exit_relay::receive(const unanswered_exit& exit) {
  if (received_.size() < received_max)
    repeat(received_.emplace_back(
        received_exit{exit, at_.now() + std::chrono::milliseconds{exit.valid_until_ms - exit.sent_ms}}));
}

void exit_relay::repeat(const received_exit& received) {
  const auto& exit = received.exit;
  const auto* row = at_.has_lease() ? row_of(at_.tables().connections, exit.connection) : nullptr;
  const auto* order = row != nullptr ? find_unanswered(at_.tables().spec_of(*row),
                                                       at_.picture.state.ledger(exit.connection)->book(), exit.label)
                                     : nullptr;
  if (order == nullptr || (row->said.is_live && !row->said.is_silent) ||
      closable_in_account(at_.picture.state, at_.tables().spec_of(*row), order->asked).is_zero() ||
      !is_position_witnessed(at_, row->pool, order->asked.instrument, exit.sent_ms) ||
      at_.witness_of(row->pool)->find(exit.label) != nullptr ||
      (order->asked.purpose != orders::purpose::flatten &&
       risk::check_permission(at_.tables().rules, row->pool, order->origin, true)))
    return;
  auto request = orders::request_of(*order, order->latest());
  request.valid_until_ms = std::min(request.valid_until_ms, exit.valid_until_ms);
  for (const auto& [name, here] : sessions_.all())
    if (here.pool().name == row->pool && here.is_current() && here.record->is_live() && here.record->gate())
      return process::tell(at_.self, here.record->gate(), session::repeat_exit{std::move(request), received.is_sent});
}

} // namespace cafnode::pool
