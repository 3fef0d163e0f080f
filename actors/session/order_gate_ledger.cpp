#include "actors/session/order_gate.hpp"
#include "actors/session/order_owner.hpp"

#include <utility>

// What the gate writes into the ledger, and tells of what that did.
namespace cafnode::session {

namespace {

std::string_view words_of(orders::alarm_kind alarm) {
  switch (alarm) {
  case orders::alarm_kind::revived:
    return "an order that was over lives: it is taken in again";
  case orders::alarm_kind::second:
    return "a second order carries a label of ours: it is cancelled";
  case orders::alarm_kind::stray:
    return "an order of ours that no record tells of: an earlier run placed it";
  case orders::alarm_kind::none:
    break;
  }
  return {};
}

} // namespace

orders::applied order_gate::apply(const orders::command::any& what) {
  return context_->orders->apply(what);
}

void order_gate::tell_alarm(const orders::applied& taken, const venues::order_report& report) {
  // A node of a pool that is cut off hears of what its successor does.
  const auto& tenure = context_->outside.tenure;
  if (taken.alarm == orders::alarm_kind::stray && tenure && tenure->is_swept)
    tenure->stranger = context_->orders->latest_record();
  if (taken.alarm != orders::alarm_kind::none && (!tenure || may_decide()))
    context_->notify(fact::order_alarm{taken.label, report.order_id}, now(), std::string{words_of(taken.alarm)});
}

/// False: it is nothing new, or not about an order of ours.
bool order_gate::learn(const venues::order_report& report, std::string_view source, std::int64_t asked_ms) {
  if (orders::is_over(report.state) && is_bygone(report.label))
    return false;
  const auto taken = apply(orders::command::reported{report, asked_ms});
  if (!taken.changed)
    return false;
  tell_alarm(taken, report);
  const auto* known = book().find_attempt(taken.label);
  const auto& shown = known != nullptr ? known->report : report;
  context_->notify(fact::order_changed{taken.label, shown.order_id, shown.state, shown.filled, source}, now(),
                   report.cancel_reason);
  return true;
}

void order_gate::learn(const venues::fill_report& fill) {
  if (is_bygone(fill.label))
    return;
  const auto taken = apply(orders::command::traded{fill});
  if (!taken.fill)
    return;
  venues::order_report of;
  of.order_id = fill.order_id;
  tell_alarm(taken, of);
  // What is told only once is told when a crash cannot make it forgotten.
  once_kept(context_->orders->latest_record(), context_->make_notice(fact::seen(*taken.fill), now(), "filled"));
}

void order_gate::doubt(const std::string& label, const std::string& why) {
  if (apply(orders::command::doubted{label}).changed)
    context_->notify(fact::order_in_doubt{label}, now(), why);
}

/// What was proven of an order by what the exchange does not say.
void order_gate::conclude(const orders::command::any& proven) {
  const auto* absent = std::get_if<orders::command::absent>(&proven);
  const auto* sent = absent != nullptr ? book().find_attempt(absent->label) : nullptr;
  if (sent != nullptr && was_under_another_id(*sent, *context_->orders)) {
    constexpr auto* why = "its connection has logged in with another client id since this order was sent, and does not "
                          "find it: it is not placed again; look for it on the account of the id before";
    want_no_more(book().number_of(absent->label), why);
    context_->notify(fact::order_alarm{absent->label, {}}, now(), why);
  }
  const auto taken = apply(proven);
  if (!taken.changed)
    return;
  const auto one = book().find(taken.intent);
  const auto* which = one ? &one->latest() : nullptr;
  for (const auto& each : one->attempts)
    if (each.report.label == taken.label)
      which = &each;
  const auto& report = which->report;
  if (std::holds_alternative<orders::command::trades_lost>(proven))
    return context_->notify(fact::order_alarm{taken.label, report.order_id}, now(),
                            "the exchange tells some fills of this order no more: compare the position");
  if (std::holds_alternative<orders::command::forgotten>(proven) && report.state != venues::order_state::filled)
    context_->notify(fact::order_alarm{taken.label, report.order_id}, now(),
                     "the exchange acknowledged this order and no longer knows it: it is over with the fills that are "
                     "known");
  context_->notify(fact::order_changed{taken.label, report.order_id, report.state, report.filled, "proof"}, now(),
                   report.cancel_reason);
}

} // namespace cafnode::session
