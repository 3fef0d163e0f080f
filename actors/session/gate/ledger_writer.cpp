#include "actors/session/gate/ledger_writer.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/ended_stops.hpp"
#include "actors/orders/ledger_change.hpp"
#include "actors/orders/legs.hpp"
#include "actors/orders/rollback.hpp"
#include "actors/orders/stop_rules.hpp"
#include "actors/risk/noticed_copy.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/order_owner.hpp"
#include "actors/session/position_news.hpp"
#include "actors/session/witness_book.hpp"
#include "runtime/base/built_in_place.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::session::gate {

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

/// The node's other connections may be live already, so the halt cannot wait for the journal.
void mark_copy(const session_context& context, const base::moment& now) {
  auto& records = context.orders->records();
  orders::mark_rollback(records);
  if (const auto halt = risk::halt_for_copy(records, base::to_unix_ms(now.wall)); halt && context.outside.risk)
    context.outside.risk->halt_here(halt->scope, halt->rule);
}

/// Whether the report says no more than that an edit of ours is through.
bool only_confirms_edit(const orders::attempt* known, const venues::order_report& report) {
  if (known == nullptr || known->standing != orders::standing::open || known->report.state != report.state ||
      known->report.filled != report.filled || known->report.order_id != report.order_id)
    return false;
  return known->edit.has_value() || (known->report.amount == report.amount && known->report.price == report.price);
}

/// Whether it is an order of a lost home that the log lacked. That home may still be editing it.
bool is_found_from_home(const gate_core& core, const orders::attempt& known) {
  const auto parts = known.planned_ms == 0 ? core.book().labels().read(known.report.label) : std::nullopt;
  return parts && parts->direct_mark != 0;
}

/// Where only the gateway checks deadlines, an edit that was given up can still come, and undo a later one.
bool is_repriced_unasked(const gate_core& core, const orders::attempt* known, const venues::order_report& report) {
  return core.context.config.traits.signs_deadline && known != nullptr && !known->edit && known->clear_from_ms == 0 &&
         known->report.state == venues::order_state::open && report.state == venues::order_state::open &&
         known->report.kind == venues::order_kind::limit && report.order_id == known->report.order_id &&
         (report.lacks & (venues::field_price | venues::field_updated)) == 0 &&
         report.updated_ms > known->report.updated_ms && report.price != known->report.price &&
         !is_found_from_home(core, *known);
}

/// A journal can hold a label of this shape. Any other order that has one is somebody else's.
bool is_foreign_legacy(const gate_core& core, const std::string& label) {
  return core.book().labels().read_legacy(label) && core.book().find_attempt(label) == nullptr;
}

/// Whether a report of an open order is older than its known end, whatever their dates say. Trades are never taken
/// back. And an end that is dated before the order's creation came after the exchange's clock was set back.
bool precedes_end(const gate_core& core, const venues::order_report& report) {
  if (report.state != venues::order_state::open && report.state != venues::order_state::untriggered)
    return false;
  const auto has_ended_since = [&report](const orders::attempt& known) {
    const auto& end = known.report;
    const bool is_filled = end.state == venues::order_state::filled && report.filled < end.filled;
    const bool is_backdated =
        known.ending == orders::ending::told && end.updated_ms != 0 && end.updated_ms < report.created_ms;
    return report.order_id == end.order_id && (is_filled || is_backdated);
  };
  if (const auto* known = core.book().find_attempt(report.label))
    return has_ended_since(*known);
  const auto ended = core.book().peek(core.book().number_of(report.label));
  return ended && std::ranges::any_of(ended->attempts, has_ended_since);
}

bool is_unplanned(const orders::intent& one) {
  return one.attempts.front().planned_ms == 0 && one.attempts.front().valid_until_ms == 0;
}

/// Whether a loss has taken an order that was found at the exchange. Unless its client repeats it, nobody knows its
/// `after_loss`.
bool is_unnamed_loss(const gate_core& core, const venues::order_report& report) {
  if (report.state != venues::order_state::cancelled || report.cause() != venues::cancel_cause::connection_lost)
    return false;
  if (const auto parts = core.book().labels().read(report.label); !parts || parts->direct_mark != 0)
    return false;
  const auto number = core.book().number_of(report.label);
  const auto* one = core.find_live(number);
  return number == 0 || (one != nullptr && one->is_wanted && is_unplanned(*one) && !one->note.empty());
}

/// Whether this order was found after a rollback, and counts for no key.
bool is_keyless_after_rollback(const gate_core& core, std::uint64_t number, bool is_adopted) {
  if (const auto* live = core.find_live(number); live != nullptr && !is_unplanned(*live))
    return false;
  const auto& tenure = core.context.outside.tenure;
  if (!is_adopted && (tenure ? number > tenure->given_up : orders::rolled_back_ms(core.context.orders->records()) == 0))
    return false;
  const auto one = core.book().peek(number);
  return one && is_unplanned(*one) && one->origin.key.empty();
}

void tell_change(const gate_core& core, const std::string& label, const venues::order_report& report,
                 std::string_view source) {
  const auto* known = core.book().find_attempt(label);
  const auto& shown = known != nullptr ? known->report : report;
  core.context.notify(fact::order_changed{label, shown.order_id, shown.state, shown.filled, source}, core.now(),
                      report.cancel_reason);
}

void tell_unnamed_loss(const gate_core& core, const venues::order_report& report) {
  core.context.notify(fact::order_dropped{report.label, report.order_id}, core.now(),
                      "a loss took this order, and no record has its terms: it is not placed again");
}

/// Nobody waits for the answer to this restore any more, and it is not tried again. A state that was put back may lack
/// the attempt.
bool rejects_restore(const gate_core& core, const orders::attempt* known, const venues::order_report& report) {
  if (report.state != venues::order_state::rejected || !core.context.config.traits.only_acknowledges)
    return false;
  if (known != nullptr)
    return known->number > 1 && known->standing == orders::standing::in_doubt;
  const auto parts = core.book().labels().read(report.label);
  const auto* one = parts ? core.find_live(core.book().number_of(report.label)) : nullptr;
  return one != nullptr && one->is_wanted && parts->attempt > one->latest().number;
}

venues::refusal_reason reason_of_rejection(const venues::order_report& report) {
  return report.cause() == venues::cancel_cause::post_only ? venues::refusal_reason::would_cross
                                                           : venues::refusal_reason::exchange_refused;
}

/// An order that an edit has made cross, or a stop that has failed, was not rejected on arrival.
void restate_rejection(const orders::attempt* known, venues::order_report& report) {
  if (known == nullptr || report.state != venues::order_state::rejected)
    return;
  const bool has_crossed = known->report.state == venues::order_state::open && known->edit;
  if (has_crossed)
    report.cancel_reason = venues::to_string(venues::cancel_cause::edit);
  if (has_crossed || known->report.state == venues::order_state::untriggered)
    report.state = venues::order_state::cancelled;
}

/// A change that is dated before the order's creation came after the exchange's clock was set back. It is newer than
/// the terms with which the order was placed.
void redate_change(const orders::attempt* known, venues::order_report& report) {
  if (known == nullptr || report.lacks != 0 || report.order_id != known->report.order_id)
    return;
  const auto& first = known->report;
  if (first.updated_ms == first.created_ms && report.updated_ms != 0 && report.updated_ms < first.created_ms &&
      report.created_ms == first.created_ms && (report.amount != first.amount || report.price != first.price))
    report.updated_ms = first.updated_ms + 1;
}

/// The key whose mark this label has, if the ledger lacks its order. Empty: it has none, or that of several keys. An
/// order that left ahead of its record gets one only after a rollback: at a takeover its lease, which no label tells,
/// may go on, and with a key alone it would be cancelled.
std::string key_of_stray(const gate_core& core, const std::string& label, bool follows_rollback) {
  const auto& book = core.book();
  const auto rules = core.context.outside.risk ? core.context.outside.risk->rules() : nullptr;
  const auto parts = rules && !rules->keys().empty() ? book.labels().read(label) : std::nullopt;
  const auto& tenure = core.context.outside.tenure;
  if (parts && parts->direct_mark != 0 && tenure) // no two keys of a block have one code
    for (const auto& each : tenure->unswept.keys)
      if (parts->direct_mark == orders::with_key_code(parts->direct_mark, CAFNODE_MUTANT(spare_code_ignored)
                                                                              ? orders::usual_code_of(each)
                                                                              : tenure->unswept.code_of(each)))
        return each;
  if (!parts || (parts->epoch != 0 && parts->direct_mark == 0 && !follows_rollback) || book.number_of(label) != 0)
    return {};
  const auto has_marked = [&](const auto& each) { return book.labels().is_of_key(label, each.first); };
  const auto& keys = rules->keys();
  return std::ranges::count_if(keys, has_marked) == 1 ? std::ranges::find_if(keys, has_marked)->first : std::string{};
}

bool has_left_position(const gate_core& core, std::uint64_t intent, const venues::order_report& report) {
  const bool has_failed =
      report.state == venues::order_state::cancelled || report.state == venues::order_state::rejected;
  const auto one = has_failed && report.reduce_only ? core.book().peek(intent) : nullptr;
  return one && orders::has_ended_unasked(core.book(), *one) && !orders::may_live(*one) &&
         !orders::needs_more_liquidity(*one) && report.cause() != venues::cancel_cause::connection_lost &&
         report.cause() != venues::cancel_cause::reduce_only;
}

bool is_moved_stop(const gate_core& core, const orders::applied& taken, std::int64_t placed_ms) {
  const auto stop = taken.alarm == orders::alarm_kind::stray ? core.book().peek(taken.intent) : nullptr;
  return stop && orders::follows_edit(*stop, stop->latest().number, placed_ms, core.book().losses());
}

void raise_repriced(const gate_core& core, const venues::order_report& report) {
  core.raise_as_owner({report.label, report.order_id},
                      fmt::format("this order's price has changed to {} with no edit under way: the exchange has "
                                  "carried out an old edit late, or somebody else has edited it",
                                  report.price.to_string()));
}

/// While the node has the log, the reports of the connection's own orders tell nobody anything new.
template<class News>
void witness(const gate_core& core, const News& news) {
  const auto& witness = core.context.outside.witness;
  if (!witness || news.label.empty())
    return;
  const auto& book = core.book();
  const bool is_own = book.find_attempt(news.label) != nullptr || book.labels().read(news.label);
  if (is_own && std::is_same_v<News, venues::order_report> && !witness->is_alone())
    return;
  const auto order = is_own ? book.peek(book.number_of(news.label)) : nullptr;
  const auto is_planned = [&news](const orders::attempt& attempt) {
    return attempt.planned_ms != 0 && attempt.report.label == news.label;
  };
  witness->hear(news, core.context.exchange.ms(core.now()), order && std::ranges::any_of(order->attempts, is_planned));
}

orders::command::any record_of_report(const venues::order_report& report, std::int64_t asked_ms, std::string&& key) {
  const base::built_in_place record{[&] { return orders::command::reported{report, asked_ms, std::move(key)}; }};
  return orders::command::any{std::in_place_type<orders::command::reported>, record};
}

} // namespace

bool ledger_writer::learn(const venues::order_report& report, std::string_view source, std::int64_t asked_ms) {
  return take(report, source, asked_ms, false);
}

bool ledger_writer::learn_listed(const venues::order_report& report, std::int64_t asked_ms, bool follows_marker) {
  const auto* known = core_.book().find_attempt(report.label);
  const bool may_hide_edit = known != nullptr && known->edit && known->clear_from_ms != 0 &&
                             !orders::is_over(report.state) && !known->edit->is_shown_by(report) && !follows_marker;
  return learn(report, "query", may_hide_edit ? std::min(asked_ms, known->clear_from_ms - 1) : asked_ms);
}

void ledger_writer::learn_edited(const venues::order_report& report) {
  take(report, "answer", 0, true);
}

bool ledger_writer::take(venues::order_report report, std::string_view source, std::int64_t asked_ms,
                         bool answers_edit) {
  if (is_foreign_legacy(core_, report.label) || orders::is_leg(core_.book(), report) || precedes_end(core_, report))
    return false;
  const bool is_adopted = adopts_after_rollback(report.label, report.instrument, report.created_ms);
  if (!is_adopted && orders::is_over(report.state) && is_bygone(report.label))
    return false;
  const auto* before = core_.book().find_attempt(report.label);
  if (report.cause() == venues::cancel_cause::duplicate_label) {
    if (before != nullptr && !before->is_known() && !before->refusal.starts_with(orders::label_taken_note)) {
      note_error(report.label, {0, -1, venues::disposition::duplicate, "it rejected a second order"});
      doubt(report.label, "the exchange has an order under this label already");
    }
    return false;
  }
  // What has rested was not rejected on arrival: an edit has made it cross, or a request for it has failed.
  const bool had_rested = before != nullptr && before->report.state == venues::order_state::open &&
                          report.state == venues::order_state::rejected;
  if (had_rested && asked_ms == 0 && report.cause() != venues::cancel_cause::post_only &&
      core_.context.config.traits.only_acknowledges) {
    doubt(report.label, "the stream rejects an order that rested: that may mean a request for it");
    return false;
  }
  restate_rejection(before, report);
  if (rejects_restore(core_, before, report))
    tell_refused_restore({report.label, report.order_id}, reason_of_rejection(report),
                         "a loss took this order, and the exchange has rejected its replacement");
  redate_change(before, report);
  echoes_.note_edit(before);
  asked_ms -= asked_ms != 0 ? orders::extra_lag_ms(core_.context.config.care.proof) : 0;
  const auto settled_ms = report.updated_ms + orders::ledger_limits{}.lag_max_ms;
  const auto tie = before != nullptr && asked_ms < settled_ms ? echoes_.judge(*before, report, answers_edit)
                                                              : edit_echoes::verdict::no_tie;
  if (tie == edit_echoes::verdict::newer) {
    asked_ms = settled_ms; // the ledger takes such a word as final
  } else if (tie == edit_echoes::verdict::older) {
    report.amount = before->report.amount;
    report.price = before->report.price;
  }
  const auto finding = cancels_.explain(report, before, echoes_.is_during_last_edit(report));
  const bool is_quiet = only_confirms_edit(before, report); // a quoting bot would flood the event log
  const bool is_repriced = is_repriced_unasked(core_, before, report) && !echoes_.shows_last_edit(report);
  const bool is_dropped = is_unnamed_loss(core_, report);
  auto key = before == nullptr ? key_of_stray(core_, report.label, is_adopted) : std::string{};
  const auto taken = core_.apply(record_of_report(report, asked_ms, std::move(key)));
  if (!taken.changed)
    return false;
  if (is_repriced)
    raise_repriced(core_, report);
  if (is_dropped)
    tell_unnamed_loss(core_, report);
  raise_alarm(taken, report.order_id, report.created_ms);
  warn_if_unprotected(taken.intent, report);
  cancels_.tell(finding, report);
  if (!is_quiet)
    tell_change(core_, taken.label, report, source);
  return true;
}

void ledger_writer::learn_streamed(const venues::order_report& report) {
  const bool is_news = learn(report, "stream");
  if (const auto& heard = core_.context.outside.witness; !is_news || (heard && heard->is_alone()))
    witness(core_, report);
  if (!is_news && core_.context.positions != nullptr)
    core_.context.positions->give_to_deserted(report);
}

void ledger_writer::learn_streamed(const venues::fill_report& fill) {
  learn(fill);
  if (!fill.is_leg && fill.forced == venues::forced_by::none)
    witness(core_, fill);
  report_foreign_trade(core_.context, fill);
}

void ledger_writer::learn(const venues::fill_report& fill) {
  report_forced_trade(core_.context, fill, core_.now());
  if (orders::is_leg(core_.book(), fill)) {
    core_.apply(orders::command::leg_traded{fill, fill.combination_trade_id});
    return;
  }
  const auto& book = core_.book();
  const bool is_adopted =
      core_.rollback && adopts_after_rollback(fill.label, fill.instrument, core_.rollback->placed_ms(book, fill));
  if (!is_adopted && is_bygone(fill.label)) {
    if (!core_.rollback && orders::is_yet_to_find(book, fill.label)) // the search has missed it
      report_uncounted_fill(core_.context, fill);
    return;
  }
  const auto order = book.has_keys() ? book.peek(book.number_of(fill.label)) : nullptr;
  orders::command::traded traded{fill, order && !order->origin.key.empty()};
  if (!order)
    traded.key = key_of_stray(core_, fill.label, is_adopted);
  core_.book().legs().add_fees(traded.fill);
  const auto taken = core_.apply(std::move(traded));
  // Without that fill its remainder is not known, so it must neither trade on nor be placed again.
  if (const auto* one = taken.refusal.empty() ? nullptr : core_.find_live(book.number_of(fill.label));
      one != nullptr && (one->is_wanted || one->note.empty()))
    give_up(one->number, taken.refusal + ": its order is cancelled; compare the position");
  if (!taken.fill)
    return;
  raise_alarm(taken, fill.order_id, fill.at_ms);
  if (is_keyless_after_rollback(core_, taken.fill->intent, is_adopted))
    report_keyless_fill(core_.context, fill);
  auto seen = fact::seen(*taken.fill);
  if ((fill.lacks & venues::field_price) == 0) // a combination may trade at zero
    seen.price = fill.price;
  barrier_.publish(core_.context.make_notice(std::move(seen), core_.now(), "filled"));
  if (core_.context.config.care.proof.cancels_absent && !CAFNODE_MUTANT(double_left_resting))
    stop_double(*taken.fill);
}

/// An attempt is replaced only when all its fills are known. One more makes the replacement too large.
void ledger_writer::stop_double(const orders::told_fill& fill) {
  const auto one = core_.book().find(fill.intent);
  if (!one || fill.what.attempt >= one->latest().number)
    return;
  const std::string why = "this order has traded after it was taken for gone and placed again: the exchange's queries "
                          "lag by more than orders.query_lag";
  if (one->is_wanted && !one->latest().is_over())
    give_up(one->number, why + ". The second order is cancelled");
  else
    core_.context.notify(fact::order_alarm{fill.label, fill.what.order_id}, core_.now(),
                         why + ". Compare the position");
}

void ledger_writer::warn_if_unprotected(std::uint64_t intent, const venues::order_report& report, bool has_waited) {
  if (!has_left_position(core_, intent, report))
    return;
  if (has_waited || !core_.context.outside.tenure || report.cause() != venues::cancel_cause::user)
    return core_.raise_as_owner({report.label, report.order_id}, "a protective stop has ended unasked (" +
                                                                     report.cancel_reason +
                                                                     "): its position may be unguarded");
  // While the log is away, it cannot tell of a cancel at another node.
  barrier_.after(core_.context.orders->latest_record(), [this, intent, report](const char* failure) {
    std::erase_if(warnings_, [](const process::timer& timer) { return !timer.armed(); });
    warnings_.push_back(
        core_.self.after(orders::cancel_logged_within, [this, intent, report, is_logged = failure == nullptr] {
          warn_if_unprotected(intent, report, is_logged);
        }));
  });
}

void ledger_writer::raise_alarm(const orders::applied& taken, const std::string& order_id, std::int64_t at_ms) {
  if (taken.alarm == orders::alarm_kind::none)
    return;
  if (is_moved_stop(core_, taken, at_ms)) // the look-up gives the order its new terms
    return doubt(taken.label, "an earlier owner has placed this stop after an edit");
  if (const auto& tenure = core_.context.outside.tenure; tenure && taken.alarm == orders::alarm_kind::stray) {
    if (tenure->is_swept) // it may be a successor's
      tenure->stranger = core_.context.orders->latest_record();
    // Every takeover of a home finds orders that were sent ahead of their records.
    if (const auto parts = core_.book().labels().read(taken.label);
        tenure->is_sweeping() && parts && parts->epoch != 0) {
      // The log cancels only those that have a key.
      if (tenure->unswept.lacks_keys() && core_.find_live(taken.intent) != nullptr)
        give_up(taken.intent, "its node was lost before the log had it");
      return;
    }
  }
  core_.raise_as_owner({taken.label, order_id}, std::string{words_of(taken.alarm)});
}

void ledger_writer::doubt(const std::string& label, const std::string& why) {
  if (core_.apply(orders::command::doubted{label}).changed)
    core_.context.notify(fact::order_in_doubt{label}, core_.now(), why);
}

void ledger_writer::look_up_after_edit(const std::string& label, const std::string& why) {
  if (const auto* known = core_.book().find_attempt(label); known != nullptr && known->edit)
    echoes_.remember(*known);
  core_.apply(orders::command::edit_settled{label});
  doubt(label, why);
}

void ledger_writer::note_error(const std::string& label, const venues::request_failed& failed) {
  const bool is_duplicate = failed.disposition == venues::disposition::duplicate;
  const auto text = std::string{is_duplicate ? orders::label_taken_note : ""} + failed.text.substr(0, 200);
  if (failed.code != 0)
    core_.apply(orders::command::errored{label, text});
  if (is_duplicate)
    core_.context.notify(fact::order_alarm{label, {}}, core_.now(),
                         "the exchange has this order although its queries denied it, and refused a second one: they "
                         "lag by more than orders.query_lag");
}

void ledger_writer::tell_refused_query(const std::string& label, const venues::request_failed& failed) const {
  core_.context.notify(fact::order_alarm{label, {}}, core_.now(),
                       fmt::format("the exchange refuses a query, so what it asks about stays unknown: {}; look at the "
                                   "account there; `cafctl order reconcile {}` asks again",
                                   failed.text, core_.context.config.name));
}

void ledger_writer::give_up(std::uint64_t intent, const std::string& why) {
  const auto* one = core_.find_live(intent);
  if (one == nullptr)
    return;
  fact::order_alarm alarm{one->latest().report.label, one->latest().report.order_id};
  core_.apply(orders::command::unwanted{intent, why});
  core_.context.notify(std::move(alarm), core_.now(), why);
}

void ledger_writer::drop(std::uint64_t intent, const std::string& why) {
  const auto* one = core_.find_live(intent);
  if (one == nullptr)
    return;
  fact::order_dropped dropped{one->latest().report.label, one->latest().report.order_id};
  core_.apply(orders::command::unwanted{intent, why});
  core_.context.notify(std::move(dropped), core_.now(), why);
}

/// A refused restoration raises an alarm, unless the order's own flag has caused the refusal: a post-only order would
/// cross, or a reduce-only order has nothing left to reduce.
void ledger_writer::tell_refused_restore(fact::order_alarm order, venues::refusal_reason why, std::string cause) const {
  if (why == venues::refusal_reason::would_cross || why == venues::refusal_reason::not_reducing)
    core_.context.notify(fact::order_dropped{order.label, order.order_id}, core_.now(), std::move(cause));
  else
    core_.context.notify(std::move(order), core_.now(), std::move(cause));
}

void ledger_writer::conclude(const orders::command::any& proven) {
  const auto& context = core_.context;
  const auto* absent = std::get_if<orders::command::absent>(&proven);
  const auto* refused = std::get_if<orders::command::refused>(&proven);
  const auto* sent = absent != nullptr    ? core_.book().find_attempt(absent->label)
                     : refused != nullptr ? core_.book().find_attempt(refused->label)
                                          : nullptr;
  if (sent != nullptr && was_under_another_id(*sent, *context.orders))
    give_up(core_.book().number_of(sent->report.label),
            "its connection has logged in with another client id since this order was sent, and does not find it: it "
            "is not placed again; look for it on the account of the id before");
  const auto* forgotten = std::get_if<orders::command::forgotten>(&proven);
  if (const auto end = forgotten != nullptr ? cancels_.end_by_timer(forgotten->label) : std::nullopt;
      end && learn(*end, "proof"))
    return;
  const auto taken = core_.apply(proven);
  const auto one = taken.changed ? core_.book().find(taken.intent) : std::nullopt;
  if (!one)
    return;
  const auto* which = &one->latest();
  for (const auto& each : one->attempts)
    if (each.report.label == taken.label)
      which = &each;
  const auto& report = which->report;
  if (std::holds_alternative<orders::command::trades_lost>(proven))
    return context.notify(fact::order_alarm{taken.label, report.order_id}, core_.now(),
                          "the exchange no longer lists some fills of this order: compare the position");
  if (std::holds_alternative<orders::command::forgotten>(proven) && report.state != venues::order_state::filled)
    context.notify(fact::order_alarm{taken.label, report.order_id}, core_.now(),
                   "the exchange acknowledged this order and no longer knows it: it is over with the fills that are "
                   "known, and is not placed again");
  context.notify(fact::order_changed{taken.label, report.order_id, report.state, report.filled, "proof"}, core_.now(),
                 which->ending == orders::ending::refused ? which->refusal : report.cancel_reason);
}

/// What follows from the proof is written before the proof itself, which a second check would no longer find.
bool ledger_writer::notice_rollback(const std::string& label, const std::string& instrument, std::int64_t at_ms) {
  auto& check = core_.rollback;
  if (!check || !check->is_unknown(core_.book(), label, at_ms))
    return false;
  auto& context = core_.context;
  const auto& tenure = context.outside.tenure;
  const bool may_be_unwritten = !tenure && !context.config.gate.waits_for_disk; // any crash can lose records
  const auto number = core_.book().labels().read(label)->intent;
  const bool is_news = check->found(instrument) && !check->was_known(number) && !may_be_unwritten;
  if (is_news || number > std::max(skipped_, tenure ? tenure->given_up.load() : 0)) {
    skipped_ = std::max(number, core_.book().last_number()) + orders::numbers_after_rollback;
    core_.apply(orders::skip_past(core_.book(), skipped_));
    if (tenure) {
      tenure->given_up = skipped_;
      tenure->records->write(tenure->ledger, orders::command::unwanted{skipped_, std::string{orders::rollback_note}});
    }
  }
  if (is_news && !tenure)
    mark_copy(context, core_.now());
  if (is_news)
    core_.raise_as_owner(
        {label, {}}, "the state was put back from a copy: the exchange shows a label that it never gave out. Orders "
                     "that rest are adopted and fills are counted; no order from before is placed again");
  return true;
}

bool ledger_writer::adopts_after_rollback(const std::string& label, const std::string& instrument, std::int64_t at_ms) {
  if (!notice_rollback(label, instrument, at_ms))
    return false;
  core_.rollback->learned(core_.book().labels().read(label)->intent);
  return true;
}

/// The log of a pool remembers fewer orders than an exchange lists: what it has let go of is not counted anew. What it
/// has never had came after all that it had planned when the block's owner was lost.
bool ledger_writer::is_bygone(const std::string& label) const {
  const auto& tenure = core_.context.outside.tenure;
  const auto& book = core_.book();
  if (!tenure || book.find_attempt(label) != nullptr || !book.has_forgotten(label))
    return false;
  const auto parts = *book.labels().read(label);
  if (orders::is_closing_label(label) || std::ranges::count(tenure->unswept.found, parts.intent) != 0)
    return true;
  if (!tenure->is_sweeping() || tenure->unswept.keys.empty())
    return !tenure->is_sweeping() || parts.intent <= tenure->planned;
  return parts.direct_mark == 0 || parts.intent <= tenure->unswept.last_logged;
}

} // namespace cafnode::session::gate
