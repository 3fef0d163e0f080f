#include "actors/session/gate/early_news.hpp"

#include "actors/orders/early_stream.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::session::gate {

namespace {

/// An order that this node has only found may be its successor's.
bool can_be_told(const gate_core& core, const orders::intent& one) {
  return core.context.outside.tenure && !one.origin.key.empty() && one.attempts.front().planned_ms != 0;
}

orders::order_view view_now(const gate_core& core, const orders::intent& one) {
  const auto& ledger = *core.context.orders;
  auto view = orders::view_of(one, core.book().labels(), ledger.connection());
  view.version = {core.context.outside.tenure->epoch, ledger.latest_record()};
  return view;
}

/// Without what only a record makes true: that it is being cancelled, or is over because nobody wants it.
orders::order_view early_view(const gate_core& core, const orders::intent& one) {
  auto view = view_now(core, one);
  view.is_cancelling = false;
  if (view.status > orders::order_status::filled && !has_ended_for_good(core, one)) {
    view.status = orders::order_status::open;
    view.is_in_doubt = true;
    view.reason = view.text = {};
  }
  return view;
}

} // namespace

bool is_covered(const gate_core& core, const orders::intent& one) {
  return can_be_told(core, one) && !one.asked.trigger &&
         core.context.outside.tenure->permit.covers(one.origin.key, one.asked.instrument,
                                                    core.context.exchange.ms(core.now()));
}

bool has_ended_for_good(const gate_core& core, const orders::intent& one) {
  const auto& latest = one.latest();
  if (orders::may_live(one))
    return false;
  if (latest.ending == orders::ending::refused)
    return one.attempts.size() == 1 && is_covered(core, one);
  if (latest.ending != orders::ending::told)
    return false;
  if (latest.report.state == venues::order_state::filled || one.asked.after_loss != orders::after_loss::restore)
    return true;
  // The exchange has no trace of the cancel of an order that it had dropped before.
  return (latest.report.cause() != venues::cancel_cause::connection_lost ||
          CAFNODE_MUTANT(lost_cancel_answered_early)) &&
         is_covered(core, one);
}

void tell_early(const gate_core& core, const orders::command::any& what, const orders::applied& done) {
  const auto& outside = core.context.outside;
  const auto* traded = done.fill ? std::get_if<orders::command::traded>(&what) : nullptr;
  // Once it has a successor, the log may have told of the fill already.
  if (!done.changed || !outside.tenure || !outside.risk || outside.tenure->leaves_orders)
    return;
  const bool has_readers = outside.risk->early()->has_readers();
  const bool is_state =
      std::holds_alternative<orders::command::reported>(what) || std::holds_alternative<orders::command::refused>(what);
  if (traded == nullptr && !(is_state && has_readers))
    return;
  const auto one = core.book().peek(done.intent);
  if (one == nullptr || !can_be_told(core, *one))
    return;
  orders::order_event event{.order = early_view(core, *one)};
  const bool is_certain = event.order.is_over() || (!event.order.is_in_doubt && orders::may_live(*one) &&
                                                    event.order.status == orders::order_status::open);
  if (traded != nullptr)
    event.fill = {done.fill->what, traded->fill.trade_seq, traded->fill.market, {}};
  if (event.fill && outside.tenure->forward_fill)
    outside.tenure->forward_fill(event);
  if (has_readers && (event.fill || is_certain))
    outside.risk->early()->publish(std::move(event));
}

void make_early(const gate_core& core, std::uint64_t intent, order_outcome& answer) {
  const auto one = answer.sent == was_sent::yes ? core.book().peek(intent) : nullptr;
  if (!one || !can_be_told(core, *one) || answer.outcome == outcome::in_doubt)
    return;
  if (answer.outcome == outcome::done)
    answer.view = std::make_shared<const orders::order_view>(early_view(core, *one));
  answer.needs_no_log = is_covered(core, *one);
}

void make_early_cancel(const gate_core& core, const orders::intent& one, bool is_logged, order_outcome& answer) {
  answer.needs_no_log = !is_logged;
  if (answer.outcome == outcome::done && can_be_told(core, one))
    answer.view = std::make_shared<const orders::order_view>(view_now(core, one));
}

} // namespace cafnode::session::gate
