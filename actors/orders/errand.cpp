#include "actors/orders/errand.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <chrono>

namespace cafnode::orders {

namespace {

using kind = question_kind;

constexpr std::int64_t unclear_pause_max_ms = 20'000;
constexpr std::int64_t trade_slack_ms = 60'000; // clocks differ
constexpr std::int64_t marker_margin_ms = 100;  // the exchange's clock is known no better
constexpr std::chrono::milliseconds marker_pause_min{2'000};
constexpr std::chrono::milliseconds marker_pause_max{60'000};
constexpr std::chrono::milliseconds exit_marker_pause_max{4'000}; // Its position stays open meanwhile.
constexpr std::chrono::milliseconds poll_pause_min{100};
constexpr std::chrono::milliseconds poll_pause_max{4'000};
constexpr std::int64_t long_wait_ms = 60'000; // beyond it, that pause grows again
constexpr std::int64_t withheld_pause_ms = 500;

step ask(const attempt& about, kind what, std::int64_t from_ms = 0) {
  step made;
  made.label = about.report.label;
  made.ask = {what,
              about.report.label,
              about.report.instrument,
              about.report.order_id,
              std::max<std::int64_t>(0, about.planned_ms - trade_slack_ms),
              false};
  made.ask.is_stop = about.report.trigger.has_value();
  made.from_ms = from_ms;
  return made;
}

step old(step what, bool is_old) {
  what.ask.is_old = is_old;
  return what;
}

template<class Command>
step conclude(const attempt& about, Command proven) {
  step made;
  made.act = step::act::conclude;
  made.label = about.report.label;
  made.conclusion = std::move(proven);
  return made;
}

/// From when on an answer that does not name the order says that it is not there.
std::int64_t proof_ms(const attempt& which, const evidence& known, const proof_rules& rules) {
  // No lag of queries explains that an order of this age is not found.
  const bool is_too_old = rules.forgets_by_creation && which.report.created_ms != 0 &&
                          known.looked_up_ms > which.report.created_ms + rules.closed_kept_ms;
  if (which.is_known())
    return std::max({which.report.updated_ms, which.planned_ms, known.unclear_ms}) +
           (is_too_old ? rules.lag_max_ms : rules.forget_margin_ms);
  if (CAFNODE_MUTANT(absent_without_waiting))
    return 1;
  return (which.valid_until_ms != 0 ? which.valid_until_ms : which.planned_ms + rules.unfenced_ms) + rules.lag_max_ms;
}

/// The trades of a stop are listed under the ID of the order that it makes.
bool has_trades_by_id(const attempt& which) noexcept {
  return which.is_known() && !which.report.trigger;
}

/// Whether its trades add up to all that it can have traded.
bool is_used_up(const attempt& which) noexcept {
  return which.is_known() && !which.edit && which.clear_from_ms == 0 && !which.report.amount.is_zero() &&
         which.traded >= which.report.amount;
}

/// Whether some of its trades may be in the history only, at that time.
bool has_old_trades(const attempt& which, std::int64_t at_ms, const proof_rules& rules) noexcept {
  return at_ms > (which.report.created_ms != 0 ? which.report.created_ms : which.planned_ms) + rules.trades_kept_ms;
}

/// An order in a state that this version does not know is looked up the less often the longer it has not changed.
std::int64_t next_look_ms(const attempt& which, const evidence& known) noexcept {
  if (known.unclear_ms == 0)
    return 0;
  return known.unclear_ms +
         std::clamp<std::int64_t>(known.unclear_ms - which.report.updated_ms, 0, unclear_pause_max_ms);
}

/// The exchange never had it. If it answered with an error, that was a refusal, and no loss. What stands for an order
/// that a loss took is tried again either way.
step never_placed(const attempt& which) {
  if (which.number == 1 && !which.refusal.empty())
    return conclude(which, command::refused{which.report.label, which.refusal, true});
  return conclude(which, command::absent{which.report.label});
}

/// Whether it is there, and only its terms are in doubt. What a lost home may have edited, it may as well have
/// cancelled, and the exchange forgets such orders.
bool lacks_only_terms(const attempt& which, const evidence& known, std::int64_t extra_lag) noexcept {
  return which.clear_from_ms > 0 &&
         (!which.has_unknown_edit() || (which.is_known() && known.denied_ms < which.clear_from_ms + extra_lag));
}

/// How to find out what became of an order in doubt.
step find_out(const attempt& which, const evidence& known, const proof_rules& rules, std::int64_t extra_lag) {
  const auto look_up = which.is_known() ? kind::by_id : kind::by_label;
  if (known.looked_up_ms == 0)
    return ask(which, look_up);
  // An exchange lists trades for longer than the order, and its user should not wait for them until it is proven gone.
  if (has_trades_by_id(which) && !known.sought_trades)
    return ask(which, kind::fills_of_order);
  if (is_used_up(which))
    return conclude(which, command::forgotten{which.report.label});
  if (lacks_only_terms(which, known, extra_lag))
    return ask(which, look_up, which.clear_from_ms + extra_lag);
  const auto from = proof_ms(which, known, rules);
  const bool has_label = !which.is_known() && which.refusal.starts_with(label_taken_note);
  if (has_label && known.looked_up_ms < from + rules.closed_kept_ms) // the exchange has said that it is there
    return ask(which, look_up);
  // An exchange in trouble answers many orders with errors. The lists serve all of them, and each is looked up once a
  // marker has shown.
  const bool is_looked_up_last =
      !which.is_known() && which.number == 1 && !which.refusal.empty() && rules.needs_marker && rules.sends_markers;
  // What is there may be found any time; what was never heard of, once it can come no more.
  if (known.looked_up_ms < from && !is_looked_up_last)
    return ask(which, look_up, which.is_known() ? next_look_ms(which, known) : from);
  if (known.listed_ms < from)
    return ask(which, kind::open_orders, from);
  const bool is_old = known.looked_up_ms > from + rules.closed_kept_ms;
  if ((which.is_known() || is_old) && (is_old ? known.old_closed_ms : known.closed_ms) < from)
    return old(ask(which, kind::closed_orders, from), is_old);
  if (known.traded_ms < from) {
    auto trades = ask(which, has_trades_by_id(which) ? kind::fills_of_order : kind::fills_since, from);
    trades.ask.since_ms = std::max(trades.ask.since_ms, known.trades_from_ms);
    return trades;
  }
  if (!which.is_known())
    return has_label ? conclude(which, command::refused{which.report.label, which.refusal, false})
                     : never_placed(which);
  if (has_trades_by_id(which) && has_old_trades(which, known.traded_ms, rules) && known.old_traded_ms < from)
    return old(ask(which, kind::fills_of_order, from), true);
  return conclude(which, command::forgotten{which.report.label});
}

/// What was filled and is in no fill is asked for among the recent trades and in the history. The list of an order's
/// trades has no pages: where it is long and not enough, it may be cut short, and those of the instrument are gone
/// through. It is given up when all of them are old enough to be in the history, and that does not have them.
step find_trades(const intent& one, const attempt& which, const evidence& known, const proof_rules& rules) {
  constexpr std::size_t long_list = 100;
  const auto all_old_ms = which.report.updated_ms + rules.trades_kept_ms;
  const bool are_all_old = known.traded_ms > all_old_ms;
  const bool may_be_cut = known.traded_ms != 0 && one.fills.size() >= long_list;
  if (are_all_old ? known.old_traded_ms <= all_old_ms
                  : has_old_trades(which, known.traded_ms, rules) && known.old_traded_ms == 0)
    return old(ask(which, kind::fills_of_order), true);
  if (are_all_old && (!may_be_cut || known.paged_ms > all_old_ms))
    return conclude(which, command::trades_lost{which.report.label});
  if (!may_be_cut)
    return ask(which, kind::fills_of_order);
  auto page = ask(which, kind::fills_since);
  page.ask.since_ms = std::max(page.ask.since_ms, known.trades_from_ms);
  return page;
}

/// What was not found several times in a row may be there each time, where no query sees it yet: nobody places an order
/// every few seconds for as long as an exchange is in such trouble.
proof_rules more_patient(const intent& one, const attempt& which, proof_rules rules) {
  constexpr std::size_t doublings_max = 6;
  std::size_t absences = 0;
  for (const auto& each : one.attempts) {
    if (&each == &which)
      break;
    absences = each.ending == ending::absent ? absences + 1 : 0;
  }
  rules.lag_max_ms <<= std::min(absences, doublings_max);
  return rules;
}

bool is_filled_and_open(const attempt& which) noexcept {
  return which.standing == standing::open && !which.report.amount.is_zero() &&
         which.report.filled >= which.report.amount;
}

/// What the exchange lists in a state that this version does not know may rest: one cancel is tried for each listing.
bool can_be_cancelled(const attempt& which, const evidence& known) noexcept {
  if (which.standing == standing::in_doubt)
    return which.is_known() && known.unclear_ms > known.cancelled_ms;
  return which.standing == standing::open && !is_filled_and_open(which);
}

/// Queries may lag by more than anybody thought, and a cancel takes the way of orders: it is the last witness against
/// an order that would be placed again, or that its user has cancelled.
step with_label_cancelled(step next, const intent& one, const evidence& known, const proof_rules& rules) {
  const bool must_be_gone = !one.is_wanted || one.asked.after_loss == after_loss::restore;
  if (rules.cancels_absent && next.act == step::act::conclude &&
      std::holds_alternative<command::absent>(next.conclusion) && must_be_gone &&
      known.label_cancels < label_cancels_max && !CAFNODE_MUTANT(absent_label_not_cancelled))
    next.act = step::act::cancel;
  return next;
}

/// The closed orders are read first, since an order that was placed anyway may serve. Then a marker is sent, and
/// further ones while none shows. All pauses grow with the wait, which begins anew when markers are no longer withheld.
step seek_marker(const intent& order, const attempt& which, const evidence& known, std::int64_t needed_ms) {
  const bool is_exit = order.asked.reduce_only || order.asked.is_protective || order.asked.purpose == purpose::flatten;
  const auto pause_max = is_exit ? exit_marker_pause_max : marker_pause_max;
  const auto first_ms = needed_ms + marker_margin_ms;
  const auto began_ms = std::max({needed_ms, known.traded_ms, known.marked_ms != 0 ? known.withheld_ms : 0});
  const auto waited_ms = known.polled_ms - began_ms;
  const auto pause_ms = std::min(std::clamp(waited_ms / 2, poll_pause_min.count(), poll_pause_max.count()) +
                                     std::max<std::int64_t>(waited_ms - long_wait_ms, 0) / 10,
                                 pause_max.count());
  auto poll = ask(which, kind::closed_orders,
                  known.polled_ms < needed_ms          ? first_ms
                  : known.polled_ms <= known.marked_ms ? known.marked_ms + poll_pause_min.count()
                                                       : known.polled_ms + pause_ms);
  poll.seeks_marker = true;
  const auto patience_ms = std::clamp(known.marked_ms - began_ms, marker_pause_min.count(), pause_max.count());
  const bool lacks_marker = known.marked_ms < first_ms || known.polled_ms >= known.marked_ms + patience_ms;
  auto marker = ask(which, kind::closed_orders, std::max(first_ms, known.withheld_ms + withheld_pause_ms));
  marker.act = step::act::mark;
  return known.polled_ms >= needed_ms && lacks_marker && marker.from_ms <= poll.from_ms ? marker : poll;
}

/// The old terms in an answer may be the past too. So the look-up that gives an edit up waits for a marker, after one
/// at the edit's deadline that may show the new terms. A cancel does not wait for that: the gate cancels an unwanted
/// order while it is in doubt. Only the reconciler cancels a second attempt, so that one has to be settled first.
step with_edit_expired(step next, const intent& one, const attempt& which, const evidence& known,
                       const proof_rules& rules) {
  const bool gives_edit_up =
      which.edit && lacks_only_terms(which, known, extra_lag_ms(rules)) && next.from_ms >= which.clear_from_ms;
  if (!gives_edit_up || !rules.needs_marker || !rules.sends_markers || (one.is_wanted && has_to_go(one, which)) ||
      known.shown_ms >= next.from_ms || CAFNODE_MUTANT(edit_given_up_by_time))
    return next;
  if (known.looked_up_ms >= which.edit->valid_until_ms || which.has_unknown_edit())
    return seek_marker(one, which, known, next.from_ms);
  next.from_ms = which.edit->valid_until_ms;
  return next;
}

/// Time proves nothing: all those answers may have shown the past. A list of closed orders that has a change from after
/// the deadline, and from after the cancel of the label, would have this order too if it had ended. A last look-up
/// finds it if it rests, or lies beyond that page.
step with_marker_shown(step next, const intent& one, const attempt& which, const evidence& known,
                       const proof_rules& rules) {
  if (!rules.needs_marker || next.act != step::act::conclude || is_used_up(which) || CAFNODE_MUTANT(absent_by_time))
    return next;
  const auto needed_ms = std::max(proof_ms(which, known, rules), known.label_cancelled_ms);
  if (known.looked_up_after_ms >= needed_ms || (known.marked_ms >= needed_ms && CAFNODE_MUTANT(marker_not_awaited)))
    return next;
  return known.shown_ms >= needed_ms ? ask(which, which.is_known() ? kind::by_id : kind::by_label)
                                     : seek_marker(one, which, known, needed_ms);
}

} // namespace

std::optional<step> next_step(const intent& one, const evidence& known, const proof_rules& rules) {
  if (wants_again(one)) {
    step made;
    made.act = step::act::place_again;
    made.goes_first = one.asked.reduce_only;
    made.label = one.latest().report.label;
    return made;
  }
  // What has to go does not wait for anything that is to be found out: of another order, or of its own fills.
  for (const auto& each : one.attempts)
    if (has_to_go(one, each) && can_be_cancelled(each, known)) {
      step made;
      made.act = step::act::cancel;
      made.label = each.report.label;
      made.order_id = each.report.order_id;
      return made;
    }
  for (const auto& each : one.attempts) {
    if (each.standing == standing::in_doubt) {
      if (!each.is_known() && known.listed_ms > 0 && CAFNODE_MUTANT(absent_by_one_answer))
        return conclude(each, command::absent{each.report.label});
      const auto patient = more_patient(one, each, rules);
      const auto found =
          with_edit_expired(find_out(each, known, patient, extra_lag_ms(rules)), one, each, known, rules);
      return with_marker_shown(with_label_cancelled(found, one, known, rules), one, each, known, patient);
    }
    if (is_filled_and_open(each)) // the news of its end was lost
      return ask(each, kind::by_id);
    if (each.is_known() && each.lacks_trades() && !CAFNODE_MUTANT(missing_fills_not_asked))
      return find_trades(one, each, known, rules);
  }
  return std::nullopt;
}

} // namespace cafnode::orders
