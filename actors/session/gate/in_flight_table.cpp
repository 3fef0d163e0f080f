#include "actors/session/gate/in_flight_table.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/orders/restore_rules.hpp"
#include "actors/orders/stop_rules.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/gate/outcomes.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::session::gate {

namespace {

using venues::disposition;

/// A closed book is a pause, unless its instrument has ended.
bool may_be_sent_again(const gate_core& core, const orders::attempt* sent, const venues::request_failed& failed) {
  const auto& instruments = core.context.outside.instruments;
  const auto table = failed.breaks_a_rule && instruments && sent != nullptr ? instruments->table() : nullptr;
  if (table && orders::has_ended(*table, sent->report.instrument, core.context.exchange.ms(core.now())))
    return false;
  const auto how = failed.disposition;
  return how == disposition::retry || how == disposition::pause || how == disposition::back_off ||
         how == disposition::reauthenticate;
}

/// As the ledger keeps it. Pools tell a hedge order that had nothing to reduce by this word, at any exchange.
std::string refusal_text(const venues::request_failed& failed) {
  if (failed.reason == refusal_reason::trigger_passed)
    return std::string{orders::trigger_passed_note} + failed.text.substr(0, 200);
  const bool lacks_word =
      failed.reason == refusal_reason::not_reducing && failed.text.find("reduce_only") == std::string::npos;
  return (lacks_word ? "reduce_only: " : "") + failed.text.substr(0, 200);
}

/// By its time the answer to an edit is older than what was known, as when the exchange's clock was set back.
bool is_outdated(const orders::attempt* edited, const venues::order_report& answer) {
  return edited != nullptr && edited->edit && edited->report.updated_ms > answer.updated_ms && answer.lacks == 0 &&
         (edited->report.amount != answer.amount || edited->report.price != answer.price ||
          (edited->report.trigger && price_of(edited->report.trigger) != price_of(answer.trigger)));
}

/// Whether the exchange has ended the order because of an edit: a post-only order would have traded.
bool is_cancelled_by_edit(const venues::order_report& order) {
  return order.state == venues::order_state::cancelled && order.cause() != venues::cancel_cause::connection_lost &&
         order.cause() != venues::cancel_cause::user;
}

/// The log's verdict on the request `at`. Taking it drops those of earlier records, so they are put back for edits that
/// still wait: a request overtakes them if its record is committed before it has begun to wait.
template<class Place>
risk::verdict take_verdict(tenure& owner, Place first, Place at) {
  std::vector<std::pair<std::uint64_t, risk::risk_refusal>> overtaken;
  for (; first != at; ++first)
    if (const auto& each = first->second; each.what.kind == in_flight_table::kind::edit && !each.left)
      if (auto why = owner.take_verdict(each.record))
        overtaken.emplace_back(each.record, std::move(*why));
  auto own = owner.take_verdict(at->second.record);
  for (auto& [record, why] : overtaken)
    owner.refuse(record, std::move(why));
  return own;
}

bool is_repeated(const gate_core& core, const in_flight_table::request& what) {
  const auto& tenure = core.context.outside.tenure;
  return what.kind == in_flight_table::kind::place && tenure && tenure->repeated_exits.contains(what.label);
}

bool is_for_stop(const order_command& command) {
  if (const auto* order = std::get_if<venues::order_request>(&command.what))
    return order->trigger.has_value();
  const auto* edit = std::get_if<venues::edit_request>(&command.what);
  return edit != nullptr ? edit->trigger.has_value() : std::get<cancel_by_id>(command.what).is_stop;
}

permission_check permission_of(const gate_core& core, std::uint64_t intent, bool is_edit) {
  const auto& outside = core.context.outside;
  const auto* one = core.find_live(intent);
  if (!outside.risk || one == nullptr)
    return {};
  const bool is_restore = !is_edit && (one->attempts.size() > 1 || one->latest().may_again);
  if (risk::is_exempt(one->asked, is_restore ? risk::request_kind::restore : risk::request_kind::place))
    return {};
  if (const auto& latest = one->latest(); is_edit && one->asked.reduce_only && latest.edit &&
                                          (latest.edit->amount < latest.report.amount || one->asked.follows_position) &&
                                          latest.edit->price == latest.report.price) // no halt stops it
    return {};
  // The client that calls this has the same context. Two words fit into a function without an allocation.
  return [&context = core.context, intent]() -> std::optional<not_sent> {
    const auto order = context.orders->book().peek(intent);
    const auto& pool = context.outside.tenure ? context.outside.tenure->pool : context.config.name;
    auto why = order ? risk::check_permission(*context.outside.risk->rules(), pool, order->origin,
                                              order->asked.reduce_only, !order->asked.is_protective)
                     : std::nullopt;
    return why ? std::optional{not_sent{std::move(why->text), false, why->reason}} : std::nullopt;
  };
}

/// The refusal of an order that the exchange took, and rejected afterwards.
void tell_rejected(order_outcome& answer) {
  const auto& why = answer.order.cancel_reason;
  answer.outcome = outcome::refused;
  answer.reason = answer.order.cause() == venues::cancel_cause::post_only ? refusal_reason::would_cross
                                                                          : refusal_reason::exchange_refused;
  answer.text = fmt::format("the exchange took the request; the order is over{}{}", why.empty() ? "" : ": ", why);
}

/// The refusal of an edit whose attempt is over. A strategy that took a lost order for cancelled would replace it.
void tell_order_gone(order_outcome& answer, const orders::intent* live) {
  const auto& why = answer.order.cancel_reason;
  answer.outcome = outcome::refused;
  if (live != nullptr && (orders::wants_again(*live) || (live->is_wanted && orders::may_live(*live)))) {
    answer.reason = refusal_reason::order_in_doubt;
    answer.text = "the edit failed: the exchange has dropped the order, which is being placed again; edit it once more";
    return;
  }
  answer.reason =
      answer.order.state == venues::order_state::filled ? refusal_reason::filled : refusal_reason::cancelled;
  answer.text = fmt::format("the edit failed, and the order is over: {}{}{}",
                            answer.reason == refusal_reason::filled ? "filled" : "cancelled by the exchange",
                            why.empty() ? "" : ": " + why, answer.text.empty() ? "" : " (" + answer.text + ")");
}

} // namespace

// -- on their way -----------------------------------------------------------------------------------------------------

void in_flight_table::send(request what, order_command command) {
  command.token = core_.next_token();
  command.epoch = what.kind == kind::cancel ? 0 : core_.epoch();
  if (what.kind != kind::cancel)
    command.stopped = permission_of(core_, what.intent, what.kind == kind::edit);
  const bool waits = what.waits_for_commit;
  by_order_.emplace(what.kind, what.intent);
  cancels_ += what.kind == kind::cancel ? 1 : 0;
  auto& added = open_.emplace(command.token, entry{std::move(what)}).first->second;
  added.record = core_.context.orders->latest_record();
  added.slot = core_.policy.take_slot();
  added.is_for_stop = is_for_stop(command);
  if (auto* cancel = std::get_if<cancel_by_id>(&command.what))
    cancel->in_batch = added.slot.is_of_batch();
  if (const auto* edit = std::get_if<venues::edit_request>(&command.what)) {
    added.amount = edit->amount;
    added.price = edit->price;
    added.trigger_price = price_of(edit->trigger);
    if (const auto* known = core_.book().find_attempt(added.what.label)) {
      added.updated_ms = known->report.updated_ms;
      added.amount_before = known->report.amount;
      added.is_idle = known->report.amount == edit->amount && known->report.price == edit->price;
    }
  }
  if (!waits || barrier_.is_durable(added.record))
    return leave(std::move(command), nullptr);
  const auto token = command.token;
  added.held = std::move(command);
  if (added.what.leaves_if_late)
    added.commit_timer = core_.self.after(commit_late_after, [this, token] {
      release(token, nullptr);
      core_.attend();
    });
  barrier_.after(core_.context.orders->latest_record(),
                 [this, token](const char* failure) { release(token, failure); });
}

void in_flight_table::release(std::uint64_t token, const char* failure) {
  const auto at = open_.find(token);
  if (auto command = at != open_.end() ? std::exchange(at->second.held, std::nullopt) : std::nullopt)
    leave(std::move(*command), failure);
}

/// A cancel by label keeps waiting: a new owner must find its record, or would take it for a person's.
void in_flight_table::release_cancel(std::uint64_t intent) {
  const auto found = std::ranges::find_if(open_, [intent](const auto& each) {
    const auto* cancel = each.second.held ? std::get_if<cancel_by_id>(&each.second.held->what) : nullptr;
    return cancel != nullptr && each.second.what.intent == intent && !cancel->order_id.empty();
  });
  if (found != open_.end())
    release(found->first, nullptr);
}

void in_flight_table::leave(order_command&& command, const char* failure) {
  const auto at = open_.find(command.token);
  if (at == open_.end())
    return;
  const auto& what = at->second.what;
  const auto& tenure = core_.context.outside.tenure;
  const bool was_checked = failure == nullptr && what.kind != kind::cancel && what.waits_for_commit && tenure;
  const auto over_limit = was_checked ? take_verdict(*tenure, open_.begin(), at) : std::nullopt;
  if (over_limit && what.kind == kind::edit)
    failure = over_limit->text.c_str();
  if (failure == nullptr && what.kind == kind::place && tenure && tenure->take_refusal(what.label)) {
    core_.apply(orders::command::unwanted{what.intent, {}});
    failure = over_limit ? over_limit->text.c_str() : "the cluster's log has refused this order";
  }
  if (failure != nullptr) {
    core_.context.spending.handed_on({1, 0, 0}, false, core_.now().steady);
    return settle_unsent(remove(at), over_limit ? over_limit->reason : refusal_reason::not_durable, failure);
  }
  at->second.left = core_.now().steady;
  if (tenure && tenure->unanswered_since.load() == base::time_point{})
    tenure->unanswered_since = *at->second.left;
  core_.send(std::move(command));
}

base::time_point in_flight_table::unanswered_since() const {
  for (const auto& [token, each] : open_)
    if (each.left)
      return *each.left;
  return {};
}

in_flight_table::entry in_flight_table::remove(table::iterator at) {
  auto one = std::move(at->second);
  open_.erase(at);
  by_order_.erase(by_order_.find({one.what.kind, one.what.intent}));
  cancels_ -= one.what.kind == kind::cancel ? 1 : 0;
  awaiting_reports_ -= one.awaits_report ? 1 : 0;
  core_.policy.answered();
  return one;
}

// -- answers ----------------------------------------------------------------------------------------------------------

bool in_flight_table::take(const order_news& news) {
  const auto at = open_.find(news.token);
  if (at == open_.end())
    return false;
  const auto& what = at->second.what;
  if (!std::holds_alternative<not_sent>(news.what))
    at->second.slot.settle(std::get_if<venues::request_failed>(&news.what), core_.now().steady);
  if (what.kind == kind::cancel && what.intent == 0 && !std::holds_alternative<not_sent>(news.what)) {
    settle_relayed(remove(at), news);
  } else if (const auto* taken = std::get_if<venues::order_acknowledged>(&news.what)) {
    // Of an order that is sent again under its label, the first one may be what lives: only a report tells the id.
    const auto* sent = core_.book().find_attempt(what.label);
    const bool has_hit_label = what.kind == kind::cancel && sent != nullptr && !sent->is_known();
    if (has_hit_label && taken->order_id.empty())
      core_.apply(orders::command::errored{what.label, std::string{orders::label_taken_note} + "it took its cancel"});
    else if (has_hit_label || (what.kind == kind::place && (sent == nullptr || !sent->may_again)))
      core_.apply(orders::command::acknowledged{what.label, taken->order_id});
    await_report(at);
  } else if (const auto* unsent = std::get_if<not_sent>(&news.what)) {
    const auto reason = !core_.is_live                                     ? refusal_reason::not_live
                        : what.kind != kind::cancel && !core_.may_decide() ? refusal_reason::not_master
                        : unsent->is_expired                               ? refusal_reason::expired
                                                                           : refusal_reason::too_many_requests;
    settle_unsent(remove(at), unsent->rule.value_or(reason), unsent->why);
  } else if (const auto* accepted = std::get_if<venues::order_accepted>(&news.what)) {
    settle_accepted(remove(at), *accepted);
  } else if (const auto* failed = std::get_if<venues::request_failed>(&news.what)) {
    take_failure(at, *failed);
  }
  return true;
}

void in_flight_table::take_failure(table::iterator at, const venues::request_failed& failed) {
  const auto& what = at->second.what;
  const auto* known = what.kind == kind::edit && failed.is_unlisted ? core_.book().find_attempt(what.label) : nullptr;
  // A larger amount holds its room under the position limit until it is proven that the edit cannot come any more.
  const bool is_asked_about =
      known != nullptr && !known->is_over() && at->second.amount <= known->report.amount && core_.is_live;
  if (!is_asked_about && !may_have_cancelled(what, failed))
    return settle_failed(remove(at), failed);
  writer_.look_up_after_edit(what.label, failed.text);
  at->second.refusal = failed;
  if (!is_asked_about) {
    // A label stays for as long as its order seems to live: a query that lags still shows it as open.
    std::erase_if(core_.context.crossing_edits,
                  [this](const auto& label) { return core_.find_live(core_.book().number_of(label)) == nullptr; });
    core_.context.crossing_edits.insert(what.label);
  }
  await_report(at);
}

bool in_flight_table::is_change(const order_news& news) const {
  const bool is_done = std::holds_alternative<venues::order_accepted>(news.what) ||
                       std::holds_alternative<venues::order_acknowledged>(news.what);
  const auto at = is_done ? open_.find(news.token) : open_.end();
  // Stops have channels of their own, or none.
  return at != open_.end() && !at->second.is_idle && !at->second.is_for_stop;
}

void in_flight_table::take(const venues::order_updated& updated) {
  const auto& news = updated.order;
  if ((!updated.confirms_edit && !core_.context.config.traits.clamps_edits) || news.lacks != 0)
    return;
  for (auto& [token, one] : open_) {
    const bool is_its_edit = one.what.kind == kind::edit && one.left && one.what.label == news.label;
    const auto* known = is_its_edit ? core_.book().find_attempt(news.label) : nullptr;
    if (known == nullptr || !known->edit || (news.amount == one.amount && news.price == one.price))
      continue;
    const auto [low, high] = std::minmax(known->report.price, one.price);
    const bool is_clamped =
        news.updated_ms > one.updated_ms && news.amount == one.amount && low < news.price && news.price < high;
    if (updated.confirms_edit || is_clamped) {
      one.amount = news.amount;
      one.price = news.price;
      one.has_other_terms = true;
    }
  }
}

void in_flight_table::take(const venues::edit_failed& failed) {
  const auto at = std::ranges::find_if(open_, [&failed](const auto& each) {
    return each.second.what.kind == kind::edit && each.second.left && each.second.what.label == failed.label;
  });
  if (at != open_.end())
    settle_failed(remove(at), {0, failed.code, disposition::reject, failed.text, false, failed.reason});
}

/// An exchange may cancel a post-only order whose edit would cross, and say so only in its stream.
bool in_flight_table::may_have_cancelled(const request& what, const venues::request_failed& failed) const {
  const auto* one = core_.find_live(what.intent);
  return what.kind == kind::edit && failed.reason == refusal_reason::would_cross && one != nullptr &&
         one->asked.post_only && !one->latest().is_over() && core_.is_live;
}

void in_flight_table::finish(entry& one, order_outcome&& answer) {
  const bool is_edit = one.what.kind == kind::edit;
  if (one.what.kind == kind::place && answer.outcome == outcome::done &&
      answer.order.state == venues::order_state::rejected && answer.code == 0)
    tell_rejected(answer);
  if (is_edit && answer.outcome != outcome::done && orders::is_over(answer.order.state) &&
      (answer.outcome == outcome::refused || answer.order.cause() == venues::cancel_cause::edit))
    tell_order_gone(answer, core_.find_live(one.what.intent));
  if (const auto stop = is_edit && one.is_for_stop ? core_.book().peek(one.what.intent) : nullptr;
      stop && stop->has_fired &&
      (answer.outcome == outcome::refused || (answer.is_done() && stop->trigger_price != one.trigger_price))) {
    answer.outcome = outcome::refused;
    answer.reason = refusal_reason::fired;
    answer.text = "the stop has fired before the exchange confirmed the edit";
  }
  if (answer.sent == was_sent::yes && one.left) {
    answer.round_trip = core_.now().steady - *one.left;
    core_.context.outside.record->counters.order_round_trip.record(answer.round_trip);
  }
  one.what.done(std::move(answer));
}

void in_flight_table::settle_unsent(entry one, refusal_reason reason, const std::string& why) {
  one.slot.unsent(core_.now().steady);
  if (is_repeated(core_, one.what))
    return settle_failed(std::move(one), {0, 0, disposition::unknown, why});
  if (one.what.kind == kind::place)
    core_.apply(orders::command::unsent{one.what.label});
  else if (one.what.kind == kind::edit)
    core_.apply(orders::command::edit_settled{one.what.label});
  finish(one, refusal_of(reason, why + ": nothing was sent"));
}

bool in_flight_table::awaits_cancel(std::string_view label) const {
  return cancels_ != 0 && std::ranges::any_of(open_, [label](const auto& each) {
           return each.second.what.kind == kind::cancel && each.second.left && each.second.what.label == label;
         });
}

void in_flight_table::settle_relayed(entry one, const order_news& news) {
  order_outcome answer;
  answer.outcome = outcome::done;
  answer.sent = was_sent::yes;
  if (const auto* accepted = std::get_if<venues::order_accepted>(&news.what)) {
    answer.order = accepted->order;
  } else if (const auto* failed = std::get_if<venues::request_failed>(&news.what)) {
    if (failed->disposition == disposition::back_off)
      core_.policy.drain(core_.now().steady);
    answer.outcome = outcome::refused;
    answer.reason = failed->disposition == disposition::gone ? refusal_reason::order_in_doubt : reason_of(*failed);
  }
  finish(one, std::move(answer));
}

void in_flight_table::settle_accepted(entry one, const venues::order_accepted& accepted) {
  const auto& what = one.what;
  const bool is_edit = what.kind == kind::edit;
  std::optional<venues::order_report> corrected;
  if (is_edit || (accepted.order.lacks & venues::field_label) != 0 || accepted.order.label.empty())
    corrected = accepted.order;
  const auto& order = corrected ? *corrected : accepted.order;
  if (corrected && ((order.lacks & venues::field_label) != 0 || order.label.empty()))
    corrected->label = what.label;
  // What was known before the edit is older than its answer. A list could not settle that, since it may lag.
  if (const auto* known = is_edit ? core_.book().find_attempt(what.label) : nullptr;
      corrected && is_outdated(known, order) && known->report.updated_ms == one.updated_ms &&
      order.amount == one.amount && order.price == one.price)
    corrected->updated_ms = one.updated_ms + 1;
  // OKX's answer to the edit of a stop has no date, and may come after the answer to its cancel.
  const auto* edited = is_edit && one.is_for_stop ? core_.book().find_attempt(what.label) : nullptr;
  if (!is_edit)
    writer_.learn(order, "answer");
  else if (!one.is_for_stop || (edited != nullptr && !edited->is_over()))
    writer_.learn_edited(order);
  // An answer lacks a combination's legs, which have its fees. The stream has both, and else the trades are asked for.
  if (const auto has_legs = core_.context.config.care.wide_lists.has_legs;
      has_legs == nullptr || !has_legs(order.instrument))
    for (const auto& fill : accepted.fills)
      writer_.learn(fill);
  // It was done; what the order is now is not known before the exchange says it in words that can be read.
  const bool readable = (order.lacks & (venues::field_state | venues::field_filled)) == 0;
  const bool contradicts = is_edit && readable && is_outdated(core_.book().find_attempt(what.label), order);
  if (contradicts)
    writer_.doubt(what.label, "the answer to its edit is dated before its last update");
  else if (is_edit && readable)
    core_.apply(orders::command::edit_settled{what.label});
  auto answer = outcome_of(core_.book(), what.intent, what.label, outcome::done);
  answer.sent = was_sent::yes;
  // An exit that has its new terms was edited, although the exchange has ended it then for lack of a position.
  const bool has_ended_as_exit = order.reduce_only && !order.post_only && order.amount == one.amount &&
                                 order.price == one.price && order.filled < order.amount;
  if (is_edit && is_cancelled_by_edit(order) && !has_ended_as_exit)
    answer.outcome = outcome::refused;
  if (!readable || contradicts) {
    answer.outcome = outcome::in_doubt;
    answer.reason = refusal_reason::order_in_doubt;
    answer.text = fmt::format("the exchange accepted it and {}: what became of it is being found out",
                              readable ? "contradicts itself" : "said more than can be read");
  }
  finish(one, std::move(answer));
}

void in_flight_table::settle_failed(entry one, const venues::request_failed& failed) {
  const auto& what = one.what;
  const auto& book = core_.book();
  const bool is_place = what.kind == kind::place;
  if (failed.disposition == disposition::back_off)
    core_.policy.drain(core_.now().steady);
  const bool is_duplicate = failed.disposition == disposition::duplicate && !CAFNODE_MUTANT(duplicate_is_refused);
  const bool unknown = is_duplicate || is_repeated(core_, what) ||
                       (failed.disposition == disposition::unknown && !CAFNODE_MUTANT(unknown_is_refused));
  // An edit or a cancel that met no open order: what became of it has to be asked.
  const bool lost_race = failed.disposition == disposition::gone && !is_place;
  const auto* sent = book.find_attempt(what.label);
  const bool was_told = // by the stream, as the answer would have
      unknown && is_place &&
      (sent == nullptr || sent->is_over() || (sent->is_known() && sent->standing == orders::standing::open));
  if (lost_race && what.kind == kind::edit) // it was not carried out, so nobody has to wait until it cannot be
    core_.apply(orders::command::edit_settled{what.label});
  if (!was_told && unknown && is_place && !is_repeated(core_, what))
    writer_.note_error(what.label, failed);
  if (!was_told && (unknown || lost_race))
    writer_.doubt(what.label, failed.text);
  else if (!was_told && is_place)
    core_.apply(orders::command::refused{what.label, refusal_text(failed), may_be_sent_again(core_, sent, failed)});
  else if (what.kind == kind::edit)
    core_.apply(orders::command::edit_settled{what.label});
  auto answer = outcome_of(book, what.intent, what.label, outcome::done);
  answer.sent = unknown && failed.code == 0 && !was_told && !one.awaits_report ? was_sent::maybe : was_sent::yes;
  if (was_told)
    return finish(one, std::move(answer));
  const auto* which = book.find_attempt(what.label);
  const bool is_over = which == nullptr || which->is_over();
  // An order that is refused and lives: the exchange contradicts itself.
  answer.outcome = unknown || (is_place && !is_over) ? outcome::in_doubt : outcome::refused;
  answer.reason = lost_race ? refusal_reason::order_in_doubt : reason_of(failed);
  answer.code = failed.code;
  answer.text = failed.text;
  if (!unknown && is_place && CAFNODE_MUTANT(refusal_is_done))
    answer.outcome = outcome::done;
  if (unknown && is_place && !is_over && CAFNODE_MUTANT(sent_again))
    core_.send({core_.next_token(), orders::request_of(*book.find(what.intent), *which)});
  finish(one, std::move(answer));
}

void in_flight_table::abandon() {
  while (!open_.empty()) {
    auto one = remove(open_.begin());
    core_.apply(orders::command::doubted{one.what.label});
    auto answer = outcome_of(core_.book(), one.what.intent, one.what.label, outcome::in_doubt);
    answer.text = "the order gate ended before the exchange answered";
    answer.sent = was_sent::maybe;
    if (one.what.kind == kind::place && orders::is_over(answer.order.state)) // the stream has told it
      answer.outcome = outcome::done;
    else
      answer.reason = refusal_reason::no_answer;
    finish(one, std::move(answer));
  }
}

// -- answers that do not say what became of the order -----------------------------------------------------------------

void in_flight_table::await_report(table::iterator at) {
  if (std::exchange(at->second.awaits_report, true))
    return;
  ++awaiting_reports_;
  const auto patience = core_.context.config.gate.report_max;
  const auto give_up = [this, patience, token = at->first] {
    if (const auto still = open_.find(token); still != open_.end())
      give_up_report(still, fmt::format("and told nothing of the order within {} ms", patience.count()));
    core_.attend();
  };
  if (core_.is_live || !core_.takes_exits() || at->second.what.kind == kind::edit) {
    at->second.report_timer = core_.self.after(patience, give_up);
    return;
  }
  // The connection may lack its stream, and then only a query can answer the request.
  constexpr std::chrono::milliseconds stream_awaited_for{300};
  at->second.report_timer = core_.self.after(stream_awaited_for, [this, give_up, patience, token = at->first] {
    if (const auto still = open_.find(token); still != open_.end()) {
      writer_.doubt(still->second.what.label, "the exchange has acknowledged the request, and no stream tells more");
      still->second.report_timer = core_.self.after(patience, give_up);
    }
    core_.attend();
  });
}

void in_flight_table::settle_reported() {
  for (auto next = open_.begin(); awaiting_reports_ > 0 && next != open_.end();) {
    const auto at = next++;
    if (at->second.awaits_report && std::exchange(at->second.has_other_terms, false))
      core_.apply(orders::command::edit_settled{at->second.what.label});
    if (auto answer = at->second.awaits_report ? reported(at->second) : std::nullopt) {
      auto one = remove(at);
      finish(one, std::move(*answer));
    }
  }
}

/// What the exchange has said of the order since, if that tells what became of the request.
std::optional<order_outcome> in_flight_table::reported(const entry& one) const {
  const auto& what = one.what;
  const auto order = one.refusal && one.refusal->is_unlisted ? core_.book().find(what.intent) : std::nullopt;
  const bool was_carried_out = order && order->latest().report.amount == one.amount &&
                               order->latest().report.price == one.price &&
                               price_of(order->latest().report.trigger) == one.trigger_price;
  const bool is_refused = one.refusal && !was_carried_out;
  auto answer = outcome_of(core_.book(), what.intent, what.label, is_refused ? outcome::refused : outcome::done);
  answer.sent = was_sent::yes;
  if (is_refused) {
    answer.reason = one.refusal->is_unlisted ? refusal_reason::exchange_refused : reason_of(*one.refusal);
    answer.code = one.refusal->code;
    answer.text = one.refusal->text;
  }
  if (orders::is_over(answer.order.state)) {
    // The new price may have filled it, or a cancel came just behind the edit.
    const auto ended = core_.book().peek(what.intent);
    const auto& last = ended ? ended->latest().report : answer.order; // the answer speaks of all attempts
    const bool has_terms = last.amount == one.amount && last.price == one.price &&
                           (!last.trigger || last.trigger->price == one.trigger_price);
    const bool was_its_end =
        last.cause() == venues::cancel_cause::edit || last.cause() == venues::cancel_cause::post_only;
    // OKX carries out an edit to no more than has filled meanwhile: it takes the rest off the book.
    const bool is_cut_to_fills =
        last.state == venues::order_state::filled && one.amount <= last.amount && last.amount < one.amount_before;
    if (what.kind == kind::edit && (!(has_terms || is_cut_to_fills) || was_its_end))
      answer.outcome = outcome::refused;
    return answer;
  }
  const auto* known = core_.book().find_attempt(what.label);
  const bool is_told = known != nullptr && known->standing == orders::standing::open && known->is_known() &&
                       known->report.state != venues::order_state::unknown;
  if (!is_told || what.kind == kind::cancel || (what.kind == kind::edit && known->edit))
    return std::nullopt;
  return answer;
}

void in_flight_table::on_news_ended() {
  for (auto next = open_.begin(); next != open_.end();) {
    const auto at = next++;
    if (at->second.awaits_report)
      give_up_report(at, "and the connection ended before it told what became of the order");
  }
}

/// It was answered, and nothing is told of the order: as if the answer had been lost.
void in_flight_table::give_up_report(table::iterator at, std::string_view why) {
  auto one = remove(at);
  const auto code = one.refusal ? one.refusal->code : 0;
  const auto said = one.refusal ? "refused the edit (" + one.refusal->text + ")" : "acknowledged the request";
  settle_failed(std::move(one), {0, code, disposition::unknown, fmt::format("the exchange {}, {}", said, why)});
}

} // namespace cafnode::session::gate
