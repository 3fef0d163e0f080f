#include "actors/session/gate/cancel_explainer.hpp"

#include "actors/orders/account_positions.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::session::gate {

namespace {

constexpr std::chrono::seconds timer_warning_every{5};
constexpr std::int64_t covered_after_placing_ms = 1'000; // an order leaves only with more than this left of its timer
constexpr std::int64_t edit_arrives_within_ms = 500;

/// Whether the edit under way is one that an exchange answers with a cancel. An order that shows the edit's price has
/// rested at it, unless it ended as the edit arrived.
bool edit_may_cancel(const orders::intent& one, const venues::order_report& report, std::int64_t valid_for_ms) {
  const auto& known = one.latest();
  if (!known.edit || known.edit->amount.is_zero())
    return false;
  const auto sent_ms = known.edit->valid_until_ms - valid_for_ms;
  const bool has_rested = report.price == known.edit->price && report.updated_ms > sent_ms + edit_arrives_within_ms;
  return (one.asked.post_only && known.edit->price != known.report.price && !has_rested) ||
         known.edit->amount <= report.filled;
}

/// How long the order had lived by this report. A crash may have taken the first report, which dates its creation.
std::int64_t age_ms(const orders::attempt& known, const venues::order_report& report) {
  return report.updated_ms - (known.report.created_ms != 0 ? known.report.created_ms : report.created_ms);
}

/// Binance dates the creation only in an order's first report, and whether a timer can have run out depends on it.
void add_creation_time(venues::order_report& report, const orders::attempt* known) {
  if (report.created_ms == 0 && known != nullptr && known->report.order_id == report.order_id)
    report.created_ms = known->report.created_ms;
}

/// The order that a stop has made has another ID too, and its end may be the first news of it.
bool is_of_second_order(const orders::attempt& known, const venues::order_report& report) {
  return known.is_known() && known.report.order_id != report.order_id && (report.trigger || !known.report.trigger);
}

/// The cancel for an edit is of an order that was seen to rest, and may have got no answer.
bool is_cancel_for_edit(const gate_core& core, const orders::attempt& known) {
  return core.being_replaced.contains(known.report.label) || known.report.state == venues::order_state::untriggered ||
         (known.report.state == venues::order_state::open && known.standing == orders::standing::in_doubt);
}

/// Whether a lost home may have cancelled it, and told its user so.
bool may_be_early_cancel(const orders::attempt& known, const venues::order_report& report) {
  constexpr std::int64_t clock_error_ms = 500; // of that home's estimate of the exchange's
  return known.has_unknown_edit() && report.updated_ms <= known.edit->valid_until_ms + clock_error_ms;
}

/// Whether this order left ahead of its record, and is first heard of with a cancel that may be a timer's.
bool is_found_ended(const orders::ledger& book, const venues::order_report& report) {
  const auto parts = book.labels().read(report.label);
  return parts && parts->epoch != 0 && book.number_of(report.label) == 0 &&
         (report.cause() == venues::cancel_cause::user || report.cause() == venues::cancel_cause::none);
}

/// A cancel is sent before it is written down, and in a pool by any node: this ledger may never hear who asked for it.
/// Lists that lag can show an earlier process's cancel long after the start.
bool may_be_ours(const gate_core& core, const venues::order_report& cancelled) {
  const auto& context = core.context;
  const auto cancelled_ms = cancelled.updated_ms + base::to_unix_ms(core.now().wall) - context.exchange.ms(core.now());
  return context.outside.tenure || !context.was_live || cancelled_ms < context.made_ms;
}

} // namespace

/// A timer may be the account's, and held off or set last by any of its connections.
void cancel_explainer::each_ledger(const std::function<void(const orders::ledger&)>& look) const {
  look(core_.book());
  if (core_.context.positions != nullptr)
    core_.context.positions->each_ledger(look);
}

bool cancel_explainer::was_timer_held(const std::string& instrument, std::int64_t from_ms,
                                      std::int64_t until_ms) const {
  bool was_held = false;
  each_ledger([&](const orders::ledger& book) {
    was_held = was_held || book.losses().was_held(instrument, from_ms, until_ms);
  });
  return was_held;
}

bool cancel_explainer::is_at_deadline(const std::string& instrument, std::int64_t placed_ms, std::int64_t at_ms) const {
  std::optional<std::int64_t> from_ms;
  each_ledger([&](const orders::ledger& book) {
    if (const auto from = book.losses().fired_from(instrument, at_ms))
      from_ms = std::min(from_ms.value_or(*from), *from);
  });
  // An order leaves only after a confirmed renewal, which has replaced every earlier deadline.
  if (from_ms && *from_ms < placed_ms)
    from_ms = at_ms;
  return from_ms && !was_timer_held(instrument, *from_ms, at_ms);
}

std::optional<venues::order_report> cancel_explainer::end_by_timer(const std::string& label) const {
  const auto* known = core_.book().find_attempt(label);
  // An order with fills is never forgotten so. An edit may have ended the order by itself.
  if (!core_.context.config.care.proof.forgets_by_creation || known == nullptr || known->edit ||
      !known->report.filled.is_zero())
    return std::nullopt;
  auto end = known->report;
  const auto fired = core_.book().losses().last_run_out(end.instrument, core_.context.exchange.ms(core_.now()));
  if (!fired || fired->earliest_ms <= end.updated_ms ||
      was_timer_held(end.instrument, fired->earliest_ms, fired->earliest_ms))
    return std::nullopt;
  end.state = venues::order_state::cancelled;
  end.cancel_reason = venues::to_string(venues::cancel_cause::connection_lost);
  end.updated_ms = fired->earliest_ms;
  return end;
}

cancel_explainer::finding cancel_explainer::explain(venues::order_report& report, const orders::attempt* known,
                                                    bool is_during_edit) const {
  using venues::cancel_cause;
  const auto& config = core_.context.config;
  if (!config.traits.tells_cancel_cause)
    add_creation_time(report, known);
  const bool needs_look =
      config.traits.has_cancel_timer || !config.traits.tells_cancel_cause || config.care.proof.cancels_absent;
  if (!needs_look || report.state != venues::order_state::cancelled)
    return finding::none;
  if (known == nullptr) {
    if (!config.traits.tells_cancel_cause && is_found_ended(core_.book(), report) &&
        is_at_deadline(report.instrument, report.created_ms, report.updated_ms))
      report.cancel_reason = venues::to_string(cancel_cause::connection_lost);
    return finding::none;
  }
  const auto* one = core_.find_live(core_.book().number_of(report.label));
  if (config.care.proof.cancels_absent && known->ending == orders::ending::absent && one != nullptr &&
      known != &one->latest())
    return finding::came_late;
  if (one == nullptr || !one->is_wanted || known != &one->latest() || is_of_second_order(*known, report))
    return finding::none; // we have cancelled it
  const auto by_timer = known->standing == orders::standing::open && config.traits.has_cancel_timer
                            ? finding::timer_while_live
                            : finding::none;
  if (report.cause() != cancel_cause::user && report.cause() != cancel_cause::none)
    return report.cause() == cancel_cause::connection_lost ? by_timer : finding::none;
  const bool may_be_early = may_be_early_cancel(*known, report);
  if (!may_be_early && core_.book().losses().was_cancelling(report.label, report.updated_ms)) {
    report.cancel_reason = venues::to_string(cancel_cause::connection_lost);
    return is_cancel_for_edit(core_, *known) ? finding::none : finding::label_hit;
  }
  if (may_be_early && !config.traits.tells_cancel_cause && CAFNODE_MUTANT(cancel_taken_for_loss))
    report.cancel_reason = venues::to_string(cancel_cause::connection_lost);
  if (config.traits.tells_cancel_cause || may_be_early)
    return finding::none;
  if (is_at_deadline(one->asked.instrument, known->report.created_ms, report.updated_ms) ||
      (config.cancel_on_disconnect && CAFNODE_MUTANT(any_cancel_is_timer))) {
    if (CAFNODE_MUTANT(timer_cancel_is_user))
      return finding::none;
    report.cancel_reason = venues::to_string(cancel_cause::connection_lost);
    return by_timer;
  }
  const bool has_crossed = core_.context.crossing_edits.contains(report.label);
  const auto valid_for_ms = config.gate.valid_for / std::chrono::milliseconds{1};
  const bool is_by_edit =
      has_crossed || edit_may_cancel(*one, report, valid_for_ms) || (is_during_edit && one->asked.post_only);
  if (is_by_edit)
    report.cancel_reason = venues::to_string(cancel_cause::edit);
  if (!config.cancel_on_disconnect || !config.traits.has_cancel_timer)
    return finding::none;
  const bool may_be_timer = age_ms(*known, report) > covered_after_placing_ms &&
                            !was_timer_held(one->asked.instrument, report.updated_ms, report.updated_ms);
  if (has_crossed || (is_by_edit && !may_be_timer))
    return finding::none;
  return may_be_ours(core_, report) && !may_be_timer && !CAFNODE_MUTANT(own_cancel_is_alarm) ? finding::by_other_session
                                                                                             : finding::unexplained;
}

void cancel_explainer::tell(finding found, const venues::order_report& report) {
  if (found == finding::none)
    return;
  const auto& context = core_.context;
  const auto now = core_.now();
  if (found == finding::label_hit)
    context.notify(fact::order_alarm{report.label, report.order_id}, now,
                   "the exchange had this order although its queries denied it: they lag by more than "
                   "orders.query_lag. It is cancelled, and what is left of it is placed again");
  if (found == finding::came_late)
    context.notify(fact::order_alarm{report.label, report.order_id}, now,
                   "this order showed up, cancelled, after it was taken for absent and placed again: the exchange "
                   "lags by more than orders.query_lag");
  if (found == finding::unexplained)
    core_.raise_as_owner({report.label, report.order_id},
                         "this order was cancelled unasked, and not at a known deadline of the cancel timer: it is not "
                         "placed again; place a new order if it is still wanted");
  if (found == finding::by_other_session)
    context.notify(fact::order_dropped{report.label, report.order_id}, now,
                   "this order was cancelled through another session, and not by the cancel timer: it is not placed "
                   "again");
  if (found == finding::timer_while_live && now.steady >= quiet_until_) {
    quiet_until_ = now.steady + timer_warning_every;
    context.notify(fact::upkeep_failed{{}}, now,
                   "the exchange's cancel timer ran out while the connection was up: it was not renewed within "
                   "cancel_after. The orders that it has cancelled count as lost");
  }
}

} // namespace cafnode::session::gate
