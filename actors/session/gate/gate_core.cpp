#include "actors/session/gate/gate_core.hpp"

#include "actors/orders/rollback_mark.hpp"
#include "actors/session/gate/early_news.hpp"
#include "runtime/base/deferred_work.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::session::gate {

gate_core::gate_core(process::process_base& process, session_context& of, std::function<void()> on_change)
    : self{process},
      context{of},
      policy{of.config.gate, of.spending},
      care{of.config.care, of.exchange, std::hash<std::string>{}(of.config.path)},
      attend{std::move(on_change)} {
  for (const auto& [number, one] : book().live())
    if (!one.latest().is_over())
      inherited_.insert(one.latest().report.label);
}

const orders::intent* gate_core::find_live(std::uint64_t intent) const {
  const auto found = book().live().find(intent);
  return found == book().live().end() ? nullptr : &found->second;
}

orders::applied gate_core::apply(const orders::command::any& what) const {
  auto done = context.orders->apply(what);
  tell_early(*this, what, done);
  if (book().ended().has_unpacked())
    base::deferred_work::defer([ledger = context.orders] { ledger->pack_ended(); });
  return done;
}

charge gate_core::charge_of(venues::endpoint what, std::uint64_t intent) const {
  const auto* one = find_live(intent);
  return {venues::endpoints_of(what, one != nullptr && one->trigger()),
          one != nullptr ? std::string_view{one->asked.instrument} : std::string_view{}};
}

void gate_core::send(order_command&& command) const {
  process::tell(self, context.client, std::move(command));
}

std::uint64_t gate_core::ask(orders::question question) const {
  const auto token = next_token();
  send({token, std::move(question)});
  return token;
}

bool gate_core::may_decide() {
  const auto& cell = context.outside.master.lease;
  if (!cell)
    return true;
  const auto before = now().steady;
  const auto left = cell->left();
  lease_ = {left.epoch, before + left.span};
  return left.epoch != 0;
}

std::int64_t gate_core::valid_until_ms(const base::moment& asked) const {
  base::duration valid = context.config.gate.valid_for;
  if (lease_.epoch != 0 && !CAFNODE_MUTANT(valid_beyond_lease))
    valid = std::min(valid, lease_.until + context.outside.master.way - asked.steady);
  return context.exchange.ms(asked + valid);
}

void gate_core::raise_as_owner(fact::order_alarm alarm, std::string cause) const {
  if (!context.outside.tenure || CAFNODE_MUTANT(alarm_of_old_owner))
    return context.notify(std::move(alarm), now(), std::move(cause));
  auto& records = context.orders->records();
  const auto& ledger = context.orders->name();
  const auto record =
      records.write(ledger, orders::command::alarm_found{alarm.label, alarm.order_id, context.config.path, cause});
  const orders::command::alarm_raised raised{alarm.label};
  const auto found = context.make_notice(std::move(alarm), now(), std::move(cause));
  records.when_synced(record, [sink = context.outside.notices, found, raised, ledger, log = records.weak_from_this()] {
    sink->publish(found);
    if (const auto open = log.lock())
      open->write(ledger, raised);
  });
}

/// Cancel-on-disconnect ends only the orders that this socket placed: not those that were adopted, or found unplanned.
bool gate_core::is_state_unconfirmed() const {
  const auto& tenure = context.outside.tenure;
  return !context.was_live &&
         (tenure ? tenure->unconfirmed != 0 : !context.orders->records().note(orders::unconfirmed_log_note).empty());
}

bool gate_core::may_outlive_crash(const orders::attempt& order) const {
  return !context.config.cancel_on_disconnect || !context.config.traits.end_with_connection || order.planned_ms == 0 ||
         order.report.trigger || inherited_.contains(order.report.label);
}

} // namespace cafnode::session::gate
