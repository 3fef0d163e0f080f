#include "trading/pools/cancel_monitor.hpp"

#include "runtime/cluster/master/master_board.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

void cancel_monitor::on_applied(const pool_news& news) {
  if (news.unwanted.empty() || !at_.picture.has_caught_up)
    return;
  for (const auto& [connection, intent] : news.unwanted)
    if (const auto* row = row_of(at_.tables().connections, connection);
        row != nullptr && !relay_.is_gone(connection, intent))
      at_.picture.cancels_timed[row->pool].begin(connection, intent, at_.now());
}

std::vector<cancel_times::waiting_order> cancel_monitor::waiting_in(const pool_spec& pool) const {
  std::vector<cancel_times::waiting_order> all;
  std::optional<base::duration> bound;
  for (const auto& [order, since] : at_.picture.unwanted) {
    const auto& [connection, intent] = order;
    const auto* row = row_of(at_.tables().connections, connection);
    const auto* one = row != nullptr && row->pool == pool.name
                          ? row_of(at_.picture.state.ledger(connection)->book().live(), intent)
                          : nullptr;
    if (one == nullptr)
      continue;
    if (!bound)
      bound = cancel_bound(at_.picture.state, pool, at_.picture.terms_of(pool.name));
    all.push_back({connection, intent, one->latest().is_known() ? *bound : *bound + unconfirmed_grace});
  }
  return all;
}

void cancel_monitor::tick() {
  for (const auto& [name, row] : at_.tables().pools) {
    const auto waiting = waiting_in(row.spec);
    const auto late = at_.picture.cancels_timed[name].look(waiting, at_.now());
    if (late)
      raise_alarm(name, *late);
  }
}

/// Every node tells of it. The master sends the alert, and so does each node that cannot count on a master.
void cancel_monitor::raise_alarm(const std::string& pool, const cancel_times::overdue_order& late) const {
  const auto ms = [](base::duration span) { return span / std::chrono::milliseconds{1}; };
  const auto& one = at_.picture.state.ledger(late.order.connection)->book().live().at(late.order.intent);
  const auto& label = one.latest().report.label;
  const auto text = fmt::format("{} has been unwanted for {} ms, longer than the stated {} ms, and is not known to be "
                                "gone: it may still trade; cancel it at the exchange",
                                one.id.empty() ? label : one.id, ms(late.waited), ms(late.order.bound));
  observe::event alarm{0, at_.self.now(), std::string{happened::cancel_overdue}, pool, text, {}, {}};
  alarm.fields = event_fields::cancel_overdue{
      .label = label, .connection = late.order.connection, .bound_ms = ms(late.order.bound)};
  at_.inputs.tell(std::move(alarm), !at_.has_lease() || at_.inputs.master->lease.left().epoch != 0);
}

} // namespace cafnode::pool
