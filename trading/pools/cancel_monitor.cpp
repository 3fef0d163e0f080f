#include "trading/pools/cancel_monitor.hpp"

#include "runtime/cluster/master/master_board.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

void cancel_monitor::on_applied(const pool_news& news) {
  if (news.unwanted.empty() || !at_.picture.has_caught_up)
    return;
  for (const auto& order : news.unwanted)
    if (const auto* row = row_of(at_.tables().connections, order.first);
        row != nullptr && !relay_.is_gone(order.first, order.second))
      at_.picture.cancels_timed[row->pool].begin(begun_.emplace_back(order), at_.now());
}

void cancel_monitor::follow(const cancel_times::order_key& order) {
  const auto& [connection, intent] = order;
  auto& times = at_.picture.cancels_timed[at_.tables().connections.at(connection).pool];
  const auto* waiting = at_.picture.unwanted.contains(order)
                            ? row_of(at_.picture.state.ledger(connection)->book().live(), intent)
                            : nullptr;
  if (waiting == nullptr)
    return times.end(order, at_.now());
  times.begin(order, at_.now(), waiting->latest().is_known() ? base::duration{} : unconfirmed_grace);
}

void cancel_monitor::tick() {
  for (const auto& changed : {std::exchange(begun_, {}), relay_.take_changes()})
    for (const auto& order : changed)
      follow(order);
  for (const auto& [name, row] : at_.tables().pools) {
    auto& times = at_.picture.cancels_timed[name];
    const auto bound =
        times.is_empty() ? base::duration{} : cancel_bound(at_.picture.state, row.spec, at_.picture.terms_of(name));
    if (const auto late = times.look(bound, at_.now()))
      raise_alarm(name, *late);
  }
}

/// Every node tells of it. The master sends the alert, and so does each node that cannot count on a master.
void cancel_monitor::raise_alarm(const std::string& pool, const cancel_times::overdue_order& late) const {
  const auto ms = [](base::duration span) { return span / std::chrono::milliseconds{1}; };
  const auto& [connection, intent] = late.order;
  const auto& one = at_.picture.state.ledger(connection)->book().live().at(intent);
  const auto& label = one.latest().report.label;
  const auto text = fmt::format("{} has been unwanted for {} ms, longer than the stated {} ms, and is not known to be "
                                "gone: it may still trade; cancel it at the exchange",
                                one.id.empty() ? label : one.id, ms(late.waited), ms(late.bound));
  observe::event alarm{0, at_.self.now(), std::string{happened::cancel_overdue}, pool, text, {}, {}};
  alarm.fields = event_fields::cancel_overdue{.label = label, .connection = connection, .bound_ms = ms(late.bound)};
  at_.inputs.tell(std::move(alarm), !at_.has_lease() || at_.inputs.master->lease.left().epoch != 0);
}

} // namespace cafnode::pool
