#include "actors/session/gate/order_restorer.hpp"

#include "actors/orders/checked_time.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/orders/number_rules.hpp"
#include "actors/orders/restore_rules.hpp"
#include "actors/orders/stop_rules.hpp"
#include "actors/session/gate/request_check.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::session::gate {

namespace {

/// Longer than the 20 ms by which a reduce-only order is due early, or it would be due again at once, for ever.
constexpr std::chrono::milliseconds mark_retry_after{50};
constexpr std::chrono::milliseconds live_retry_after{100};

bool keeps_label(const gate_core& core, const orders::intent* lost) {
  return lost != nullptr && lost->latest().ending == orders::ending::absent &&
         (core.context.config.care.proof.remembers_labels || CAFNODE_MUTANT(label_sent_again)) &&
         !CAFNODE_MUTANT(absent_gets_new_label);
}

/// An exchange forgets an order that was cancelled unfilled, so that it cannot be told from one that never arrived.
bool may_be_forgotten(const gate_core& core, const orders::intent& one, const base::moment& at) {
  const auto& proof = core.context.config.care.proof;
  return proof.cancels_absent && one.latest().ending == orders::ending::absent &&
         orders::checked_ms(core.context.exchange, at) - one.latest().planned_ms > proof.closed_kept_ms;
}

bool is_past_its_day(const gate_core& core, const orders::intent& one, const base::moment& at) {
  const auto& config = core.context.config;
  const auto exchange_ms = core.context.exchange.ms(at);
  return orders::outlives_its_day(one, exchange_ms + config.gate.valid_for.count(),
                                  exchange_ms - orders::checked_ms(core.context.exchange, at), config.care.day_ends_at);
}

/// A protective stop that was cancelled for an edit is placed again within the node's lease, even if the log is lost
/// just then. So whoever finds the record of that cancel must reckon with a next attempt that the log lacks.
bool may_leave_unlogged(const gate_core& core, const orders::intent* stop) {
  if (stop == nullptr || !core.context.outside.tenure)
    return false;
  const auto& cancelled = stop->latest();
  return cancelled.ending == orders::ending::told &&
         orders::follows_edit(*stop, cancelled.number + 1, cancelled.report.updated_ms, core.book().losses());
}

/// The first two refusals may be an edit's terms and a passed trigger, which the next try leaves behind.
void warn_if_refused_again(const gate_core& core, const orders::intent* one) {
  constexpr std::size_t refusals_told = 3;
  if (one != nullptr && one->asked.is_protective && orders::wants_again(*one) &&
      orders::refusals_in_a_row(*one) == refusals_told)
    core.raise_as_owner({one->latest().report.label, {}},
                        "the exchange refuses to take a protective stop again, so its "
                        "position is unguarded while the node keeps trying: " +
                            one->latest().refusal);
}

bool is_in_expired_instrument(const gate_core& core, const orders::intent& order, const base::moment& at) {
  const auto& instruments = core.context.outside.instruments;
  const auto table = instruments ? instruments->table() : nullptr;
  const auto* rules = table ? table->find(order.asked.instrument) : nullptr;
  return rules != nullptr && rules->expires_ms != 0 && rules->expires_ms <= core.context.exchange.ms(at);
}

} // namespace

/// Prices move: what was to rest then may not be wanted now.
bool order_restorer::is_lost_for_long(const orders::intent& one) const {
  // From when the exchange last had it, by its own clock: ours may have been set since, and each refusal is younger.
  const auto had = std::find_if(one.attempts.rbegin(), one.attempts.rend(), [](const orders::attempt& each) {
    return each.ending == orders::ending::told && (each.report.lacks & venues::field_updated) == 0;
  });
  const auto age_ms = had == one.attempts.rend()
                          ? orders::checked_ms(core_.context.exchange, core_.now()) - one.attempts.front().planned_ms
                          : core_.context.exchange.ms(core_.now()) - had->report.updated_ms;
  return age_ms > risk_.restore_within(one).count();
}

bool order_restorer::is_too_small(const orders::intent& one) const {
  const auto& instruments = core_.context.outside.instruments;
  const auto table = instruments && !one.filled.is_zero() ? instruments->table() : nullptr;
  const auto* rules = table ? table->find(one.asked.instrument) : nullptr;
  const auto* edit = edits_.find(one.number);
  const auto left = (edit != nullptr ? edit->amount.value_or(one.amount) : one.amount) - one.filled;
  const auto price = edit != nullptr ? edit->price.value_or(one.price) : one.price;
  return rules != nullptr && left > base::numeric{} && !one.asked.reduce_only &&
         (left < rules->amount_min || orders::wrong_value(*rules, left, price));
}

/// What follows from the order's own terms, or from a setting that restores nothing, needs no person.
bool order_restorer::give_up_if_due(const orders::intent& one, const base::moment& at) {
  const auto end = [this, number = one.number](bool needs_person, std::string_view why) {
    const auto cause = fmt::format("{}: place a new order if it is still wanted", why);
    needs_person ? writer_.give_up(number, cause) : writer_.drop(number, cause);
    return true;
  };
  if (is_past_its_day(core_, one, at))
    return end(false, "a loss took this day order, and its day is over");
  if (is_in_expired_instrument(core_, one, at))
    return end(false, "a loss took this order, and its instrument has expired");
  if (!one.asked.is_protective && is_lost_for_long(one)) {
    // A strategy's key has its own limit, since the strategy prefers to quote anew.
    const auto limit = risk_.restore_within(one);
    return end(limit.count() != 0 && limit == core_.context.config.gate.restore_within,
               "it was lost too long ago to be placed again");
  }
  if (!one.asked.is_protective && may_be_forgotten(core_, one, at))
    return end(true, "the exchange may have had this order, and forgotten who cancelled it");
  if (const auto why = rollback_.why_outdated(one); !why.empty())
    return end(true, why);
  return is_too_small(one) && end(false, "a loss took it, and what is left of it is less than the exchange takes");
}

void order_restorer::place_lost() {
  const auto& context = core_.context;
  while (auto task = core_.care.next(orders::lane::orders, core_.book(), core_.now())) {
    const auto at = core_.now();
    const auto* lost = core_.find_live(task->intent);
    // Before the connection is live only exits go on. The search after a rollback may yet find an old one's successor.
    const bool is_exit = lost != nullptr && risk_.reduces(lost->asked.reduce_only, lost->asked.instrument);
    if (!core_.is_live && (!is_exit || !rollback_.why_outdated(*lost).empty())) {
      core_.care.put_back(*task, at.steady + live_retry_after);
      continue;
    }
    // Without its lease, a node of a pool may have a successor that has placed the order again.
    const bool is_replaceable = context.outside.tenure && !core_.may_decide();
    if (lost != nullptr && !is_replaceable && give_up_if_due(*lost, at)) {
      core_.care.answered(*task, {}, core_.book(), at);
      continue;
    }
    if (!core_.may_decide())
      return core_.care.put_back(*task, at.steady + std::chrono::milliseconds{100});
    if (may_leave_unlogged(core_, lost) && !core_.replaced.contains(lost->latest().report.label)) {
      doubt_next_attempt(*task, at);
      continue;
    }
    const auto* edit = lost != nullptr ? allowed_edit(*lost) : nullptr;
    auto request = lost != nullptr ? std::optional{risk_.restoring(*lost)} : std::nullopt;
    if (request && edit != nullptr)
      request->terms = risk_.editing(*lost, *edit).terms;
    const auto risk = request ? risk_.look(std::move(*request)) : risk_check::preview{};
    // Without a mark price or its contract size it waits, for as long as it may be restored at all.
    if (risk.may_wait || (risk.refusal && (risk.refusal->reason == refusal_reason::stale_mark ||
                                           risk.refusal->reason == refusal_reason::no_instrument_data))) {
      core_.care.put_back(*task, at.steady + mark_retry_after);
      continue;
    }
    if (risk.refusal) {
      refuse_restore(*task, *risk.refusal, edits_.take(task->intent).value_or(waiting_edit{}));
      continue;
    }
    const bool held = context.outside.record->orders_held() || !context.orders->records().trouble().empty();
    const auto counted = core_.charge_of(venues::endpoint_place, task->intent);
    if (held || core_.policy.admit_order(true, at.steady, counted, is_exit) != gate_verdict::pass)
      return core_.care.put_back(*task, at.steady + core_.policy.order_wait(at.steady));
    place_again(std::move(*task), at);
  }
}

/// An edit that asks for too much is refused, and the order is placed again with the terms that it had.
const waiting_edit* order_restorer::allowed_edit(const orders::intent& lost) {
  const auto* edit = edits_.find(lost.number);
  const auto too_large = edit != nullptr ? risk_.check_growth(lost, *edit) : std::nullopt;
  if (!too_large)
    return edit;
  edits_.refuse(lost.number, refusal_for(*too_large));
  return nullptr;
}

void order_restorer::doubt_next_attempt(const orders::errand& task, const base::moment& at) {
  const auto valid_until_ms = core_.context.exchange.ms(at + core_.context.config.gate.valid_for);
  const auto planned = core_.apply(
      orders::command::place_again{task.intent, orders::checked_ms(core_.context.exchange, at), valid_until_ms});
  if (planned.changed)
    writer_.doubt(planned.label, "an earlier owner may have placed this stop after an edit");
  else if (!planned.refusal.empty())
    writer_.give_up(task.intent, planned.refusal);
  core_.care.answered(task, {}, core_.book(), at);
}

/// Gives a lost order the terms of the edit that waits for it, so that the old ones are never placed. None: no edit
/// waits.
std::optional<waiting_edit> order_restorer::amend(std::uint64_t intent) {
  const auto* one = core_.find_live(intent);
  if (one == nullptr || !orders::wants_again(*one))
    return std::nullopt;
  auto edit = edits_.take(intent);
  if (const auto wrong = edit ? why_outdated(*one, *edit) : std::nullopt)
    edit->answer(*wrong);
  else if (edit && !CAFNODE_MUTANT(lost_order_keeps_terms))
    core_.apply(edit->amending(*one));
  return edit;
}

void order_restorer::refuse_restore(const orders::errand& task, const risk::risk_refusal& why, waiting_edit edit) {
  writer_.drop(task.intent, why.note() + "; a loss took this order, and it is not placed again");
  core_.care.answered(task, {}, core_.book(), core_.now());
  edit.answer(refusal_of(refusal_reason::cancelled, "a loss took this order, and it is not placed again: " + why.text));
}

void order_restorer::place_again(orders::errand task, const base::moment& at) {
  const auto intent = task.intent;
  auto edit = amend(intent).value_or(waiting_edit{});
  const auto* lost = core_.find_live(intent);
  risk_check::preview unchecked{.request = lost != nullptr ? risk_.restoring(*lost) : risk::checked_request{}};
  auto cleared = lost != nullptr ? risk_.clear(unchecked) : risk_check::clearance{};
  if (cleared.refusal) {
    core_.policy.unsent(at.steady);
    return refuse_restore(task, *cleared.refusal, std::move(edit));
  }
  const auto* cause = edit.replaces_order ? "an edit replaces it"
                      : lost != nullptr && orders::needs_more_liquidity(*lost)
                          ? "the book could not fill this stop"
                          : "a loss had taken it from the exchange";
  const auto replaced = core_.replaced.extract(task.what.label);
  const bool is_announced =
      replaced && may_leave_unlogged(core_, lost) && core_.context.orders->records().is_synced(replaced.mapped());
  const auto overdue_ms = core_.overdue_ms(lost != nullptr && lost->trigger());
  const auto taken = core_.apply(orders::command::place_again{intent, orders::checked_ms(core_.context.exchange, at),
                                                              core_.valid_until_ms(at) + overdue_ms, cleared.evidence,
                                                              keeps_label(core_, lost)});
  cleared = {};
  if (!taken.refusal.empty())
    writer_.give_up(intent, taken.refusal);
  const auto* one = core_.find_live(intent);
  if (!taken.changed || one == nullptr) {
    core_.policy.unsent(at.steady);
    return core_.care.answered(task, {}, core_.book(), at);
  }
  // The label may be the old one. Its proof of absence holds for a relayed copy too, so a refusal is final again.
  if (const auto& tenure = core_.context.outside.tenure)
    tenure->repeated_exits.erase(taken.label);
  const auto& which = one->latest();
  core_.context.notify(fact::order_again{taken.label, task.what.label, which.number, which.report.amount}, at, cause);
  auto done = [this, task = std::move(task), label = taken.label, edit = std::move(edit)](order_outcome said) mutable {
    on_placed_again(task, label, std::move(said), edit);
  };
  auto request = orders::request_of(*one, which);
  request.valid_until_ms -= overdue_ms;
  in_flight_.send({in_flight_table::kind::place, taken.label, intent, true, std::move(done), is_announced},
                  {0, std::move(request)});
}

void order_restorer::on_placed_again(const orders::errand& task, const std::string& label, order_outcome answer,
                                     waiting_edit& edit) {
  core_.care.answered(task, {}, core_.book(), core_.now());
  if (answer.is_done())
    core_.context.notify(fact::order_restored{label, answer.order.order_id}, core_.now(), {});
  if (answer.outcome == outcome::refused) {
    const auto* one = core_.find_live(task.intent);
    warn_if_refused_again(core_, one);
    if (one != nullptr && one->asked.trigger && orders::wants_again(*one) && !edit.is_met_by(*one)) {
      answer.order.state = venues::order_state::unknown;
      answer.text = "the stop is placed again with its old terms: " + answer.text;
    } else if (one != nullptr && (orders::wants_again(*one) || orders::may_live(*one))) {
      answer.outcome = outcome::in_doubt;
      answer.order.state = venues::order_state::unknown;
      answer.text = "the lost order has the new terms, and is placed as soon as it can be; for now: " + answer.text;
    } else if (const auto ended = core_.book().find(task.intent); ended && !ended->is_wanted) {
      answer.order.state = venues::order_state::cancelled; // meanwhile, so nobody misses it
      answer.reason = refusal_reason::cancelled;
    } else if (answer.sent == was_sent::yes) {
      answer.order.state = venues::order_state::cancelled;
      answer.text = "a loss took this order, and the exchange does not take it again: " + answer.text;
      writer_.tell_refused_restore({label, {}}, std::exchange(answer.reason, refusal_reason::cancelled), answer.text);
    }
  } else if (const auto* one = core_.find_live(task.intent);
             answer.outcome == outcome::done && one != nullptr && label == task.what.label && !edit.is_met_by(*one)) {
    answer.outcome = outcome::refused; // the proof was wrong, and the first order answers to the label
    answer.reason = refusal_reason::order_in_doubt;
    answer.text = "the order was not lost after all, and has its old terms: edit it again";
  }
  edit.answer(answer);
}

} // namespace cafnode::session::gate
