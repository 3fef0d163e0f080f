#include "actors/session/order_gate.hpp"

#include "actors/session/asked_again.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

#include <algorithm>
#include <functional>

namespace cafnode::session {

order_gate::order_gate(caf::actor_config& config, std::shared_ptr<session_context> context)
    : process_base{config, context->config.path + "/order_gate"},
      context_{std::move(context)},
      policy_{context_->config.gate, context_->spending},
      care_{context_->config.care, context_->exchange, std::hash<std::string>{}(context_->config.path)} {}

caf::behavior order_gate::behave() {
  context_->gate = caf::actor_cast<caf::actor>(this);
  process::tell(*this, context_->client, gate_up{context_->gate});
  for (const auto& fill : context_->orders->take_untold())
    tell(context_->make_notice(fact::seen(fill), now(), "filled"));
  for (auto& [record, untold] : std::exchange(context_->untold, {}))
    once_kept(record, std::move(untold));
  refresh_counters();
  look();
  return {
      [this](const place_order& wanted) {
        return on_order({wanted, make_response_promise(), now()});
      },
      [this](const edit_order& wanted) {
        return on_order({wanted, make_response_promise(), now()});
      },
      [this](const cancel_order& wanted) {
        return on_cancel({wanted, make_response_promise(), now()});
      },
      [this](const order_news& news) { on_news(news); },
      [this](news_ended) { on_news_ended(); },
      [this](orders_held asked) { on_held(asked); },
      [this](look_now) {
        care_.list_again(now().steady);
        attend();
      },
      [this](cancels_written) { attend(); },
      [this](orders_kept) { on_kept(); },
      [this](limits_changed) { policy_.use(context_->config.gate); },
      [this](begin_reconcile) { begin_reconciliation(); },
      [this](orders_allowed now) { allow(now.allowed && !stopping_); },
  };
}

// -- answers ----------------------------------------------------------------------------------------------------------

void order_gate::on_news(const order_news& news) {
  if (const auto request = awaited_.find(news.token); request != awaited_.end()) {
    if (const auto* taken = std::get_if<venues::order_acknowledged>(&news.what))
      acknowledge(request, *taken);
    else
      settle(take_awaited(request), news);
  } else if (const auto question = asked_.find(news.token); question != asked_.end()) {
    const auto asked = std::move(question->second);
    asked_.erase(question);
    answered(asked, news);
  } else if (news.token != 0 && news.token == positions_asked_) {
    on_positions(news);
  } else if (news.token != 0 && news.token == sweep_.token) {
    on_swept(news);
  } else {
    unasked(news);
  }
  if (acknowledged_ > 0)
    settle_reported();
  after_news();
}

void order_gate::after_news() {
  attend();
  end_if_idle();
}

void order_gate::end_if_idle() {
  if (stopping_ && awaited_.empty() && unkept_.empty())
    stop(*stopping_);
}

order_gate::awaited order_gate::take_awaited(awaited_requests::iterator at) {
  auto request = std::move(at->second);
  awaited_.erase(at);
  acknowledged_ -= request.acknowledged ? 1 : 0;
  policy_.answered();
  return request;
}

/// What is known of an order now, for whoever asked something of it.
order_outcome order_gate::outcome_of(std::uint64_t intent, const std::string& label, session::outcome what) const {
  order_outcome answer;
  answer.outcome = what;
  answer.order.label = label;
  const auto one = book().find(intent);
  if (!one)
    return answer;
  answer.id = one->id;
  answer.order = one->latest().report;
  for (const auto& each : one->attempts)
    if (each.report.label == label && !each.is_second)
      answer.order = each.report;
  speak_of_whole(answer.order, *one);
  return answer;
}

void order_gate::finish(awaited& request, order_outcome answer) {
  if (request.errand)
    care_.answered(*request.errand, {}, book(), now());
  if (!request.promise)
    return;
  // Another cancel of the same order may have been refused meanwhile.
  if (request.what == awaited::what::cancel && answer.outcome != outcome::refused && want_no_more(request.intent))
    request.record = context_->orders->latest_record();
  // Whoever hears that an order is not there, or will not be again, must not find it after a crash.
  // And an order whose cancel was refused is wanted after all, also then.
  const bool is_no = answer.outcome == outcome::refused && request.what != awaited::what::edit;
  const bool is_cancel = request.what == awaited::what::cancel;
  if (is_no || is_cancel)
    once_kept(is_no ? context_->orders->latest_record() : request.record,
              kept_answer{*request.promise, std::move(answer), is_cancel ? request.intent : 0});
  else
    request.promise->deliver(std::move(answer));
}

void order_gate::settle(awaited request, const order_news& news) {
  if (const auto* unsent = std::get_if<not_sent>(&news.what)) {
    if (request.what == awaited::what::place)
      apply(orders::command::unsent{request.label});
    else if (request.what == awaited::what::edit)
      apply(orders::command::edit_settled{request.label});
    else
      want_after_all(request);
    order_outcome refused;
    refused.text = unsent->why + ": nothing was sent";
    finish(request, std::move(refused));
  } else if (const auto* accepted = std::get_if<venues::order_accepted>(&news.what)) {
    settle_acceptance(request, *accepted);
  } else if (const auto* failed = std::get_if<venues::request_failed>(&news.what)) {
    settle_failure(request, *failed);
  }
}

void order_gate::settle_acceptance(awaited& request, const venues::order_accepted& accepted) {
  auto order = accepted.order;
  if ((order.lacks & venues::field_label) != 0 || order.label.empty())
    order.label = request.label;
  learn(order, "answer");
  for (const auto& fill : accepted.fills)
    learn(fill);
  // It was done; what the order is now is not known before the exchange says it in words that can be read.
  const bool readable = (order.lacks & (venues::field_state | venues::field_filled)) == 0;
  const auto* edited = request.what == awaited::what::edit && readable ? book().find_attempt(request.label) : nullptr;
  // By its time the answer is older than what was known, as when the exchange's clock was set back.
  const bool is_outdated = edited != nullptr && edited->edit && edited->report.updated_ms > order.updated_ms &&
                           order.lacks == 0 &&
                           (edited->report.amount != order.amount || edited->report.price != order.price);
  if (is_outdated)
    apply(orders::command::doubted{request.label});
  else if (request.what == awaited::what::edit && readable)
    apply(orders::command::edit_settled{request.label});
  auto answer = outcome_of(request.intent, request.label, readable && !is_outdated ? outcome::done : outcome::in_doubt);
  if (!readable || is_outdated)
    answer.text = std::string{"the exchange accepted it and "} +
                  (readable ? "contradicts itself" : "said more than can be read") +
                  ": what became of it is being found out";
  finish(request, std::move(answer));
}

/// What the ledger makes of an error that says that nothing happened.
void order_gate::take_refusal(const awaited& request, const venues::request_failed& failed) {
  using venues::disposition;
  const bool may_again = failed.disposition == disposition::retry || failed.disposition == disposition::pause ||
                         failed.disposition == disposition::back_off ||
                         failed.disposition == disposition::reauthenticate;
  if (request.what == awaited::what::place)
    apply(orders::command::refused{request.label, failed.text.substr(0, 200), may_again});
  else if (request.what == awaited::what::edit)
    apply(orders::command::edit_settled{request.label});
  else
    want_after_all(request);
}

/// That stands, whatever becomes of the cancels that are on their way. Whether it changes anything.
bool order_gate::want_no_more(std::uint64_t intent, std::string why) {
  for (auto& [token, other] : awaited_)
    other.ended_wish = other.ended_wish && other.intent != intent;
  return apply(orders::command::unwanted{intent, std::move(why)}).changed;
}

/// A cancel that came to nothing: its order is wanted after all, unless another one is on its way, which decides then.
void order_gate::want_after_all(const awaited& refused) {
  if (!refused.ended_wish)
    return;
  for (auto& [token, other] : awaited_)
    if (other.what == awaited::what::cancel && other.intent == refused.intent) {
      other.ended_wish = true;
      return;
    }
  apply(orders::command::wanted_after_all{refused.intent});
}

/// An order that was to be placed again is refused for good.
void order_gate::tell_given_up(const awaited& request, const std::string& why) {
  const auto one = book().find(request.intent);
  if (one && !orders::wants_again(*one) && !orders::may_live(*one))
    context_->notify(fact::order_alarm{request.label, {}}, now(),
                     "a loss took this order, and the exchange does not take it again: " + why);
}

void order_gate::settle_failure(awaited& request, const venues::request_failed& failed) {
  using venues::disposition;
  if (failed.disposition == disposition::back_off)
    policy_.drain(now().steady);
  const bool unknown = failed.disposition == disposition::unknown && !CAFNODE_MUTANT(unknown_is_refused);
  // An edit or a cancel that met no open order: what became of it has to be asked.
  const bool lost_race = failed.disposition == disposition::gone && request.what != awaited::what::place;
  const auto* sent = book().find_attempt(request.label);
  const bool was_told = unknown && request.what == awaited::what::place && sent != nullptr && sent->is_known() &&
                        sent->standing == orders::standing::open;
  if (was_told) { // the stream has told what the answer would have
    finish(request, outcome_of(request.intent, request.label, outcome::done));
    return;
  }
  if (unknown || lost_race)
    doubt(request.label, failed.text);
  else
    take_refusal(request, failed);
  if (request.errand && !request.promise && request.what == awaited::what::place && !unknown)
    tell_given_up(request, failed.text);
  auto answer = outcome_of(request.intent, request.label, unknown ? outcome::in_doubt : outcome::refused);
  answer.code = failed.code;
  answer.text = failed.text;
  const auto* which = book().find_attempt(request.label);
  const bool is_over = which == nullptr || which->is_over();
  if (is_over && request.what == awaited::what::cancel && orders::is_over(answer.order.state)) {
    answer.outcome = lost_race && answer.order.state == venues::order_state::filled ? outcome::refused : outcome::done;
  } else if (unknown && is_over && request.what == awaited::what::place) {
    answer.outcome = outcome::done; // the stream has told what the answer would have
    answer.text.clear();
  } else if (lost_race && !is_over && request.what == awaited::what::cancel) {
    answer.outcome = outcome::in_doubt; // it is gone; by what, and how much of it was filled, is being found out
  } else if (!unknown && !is_over && request.what == awaited::what::place) {
    answer.outcome = outcome::in_doubt; // the exchange contradicts itself
  }
  if (unknown && request.what == awaited::what::cancel && CAFNODE_MUTANT(lost_cancel_is_done))
    answer.outcome = outcome::done;
  if (!unknown && request.what == awaited::what::place && CAFNODE_MUTANT(refusal_is_done))
    answer.outcome = outcome::done;
  if (unknown && request.what == awaited::what::place && !is_over && CAFNODE_MUTANT(sent_again))
    process::tell(*this, context_->client,
                  order_command{next_token(), orders::request_of(*book().find(request.intent), *which)});
  finish(request, std::move(answer));
}

void order_gate::unasked(const order_news& news) {
  if (news.token == 0) {
    stream_.heard();
    stream_doubted_ = false;
  }
  if (const auto* updated = std::get_if<venues::order_updated>(&news.what); updated && !CAFNODE_MUTANT(stream_unheard))
    learn(updated->order, "stream");
  else if (const auto* filled = std::get_if<venues::filled>(&news.what))
    learn(filled->fill);
  else if (const auto* accepted = std::get_if<venues::order_accepted>(&news.what))
    learn(accepted->order, "answer to an earlier gate");
}

// -- ends -------------------------------------------------------------------------------------------------------------

void order_gate::refresh_counters() {
  auto& counters = context_->outside.record->counters;
  const auto at = now().steady;
  if (const auto& tenure = context_->outside.tenure)
    tenure->exchange_lead_ms = context_->exchange.ms(now()) - at.time_since_epoch() / std::chrono::milliseconds{1};
  counters.orders_in_doubt.store(static_cast<std::uint32_t>(book().doubt_count()), std::memory_order_relaxed);
  counters.orders_open.store(static_cast<std::uint32_t>(book().open_count()), std::memory_order_relaxed);
  context_->spending.carries(book().open_count() + book().doubt_count());
  const auto restored = context_->spending.restore_time(context_->config.query_credits);
  counters.restore_ms.store(static_cast<std::uint32_t>(restored / std::chrono::milliseconds{1}),
                            std::memory_order_relaxed);
  counters.matching_left.store(policy_.matching_left(at), std::memory_order_relaxed);
  counters.credits_left.store(policy_.credits_left(at), std::memory_order_relaxed);
}

void order_gate::on_held(orders_held asked) {
  serve_line(); // what waits there is refused now
  refresh_counters();
  context_->outside.record->counters.holds_seen.store(asked.number);
}

void order_gate::on_stop(const caf::error& reason) {
  allow(false);
  stopping_ = reason;
  if (awaited_.empty() && unkept_.empty())
    return stop(reason);
  drain_timer_ = after(context_->config.drain_max, [this] { stop(*stopping_); });
}

void order_gate::on_end(const caf::error&) {
  const bool is_current = context_->gate && context_->gate->id() == id(); // one that was given up ends late
  session_context::leave(context_->gate, *this);
  if (told_ != 0)
    context_->orders->told(told_);
  allow(false);
  constexpr auto* why = "the order gate ended before the disk had the order";
  context_->untold = end_unkept(why);
  if (is_current) // until the next gate has asked, nobody hears what becomes of them
    apply(orders::command::lost{});
  for (auto& [token, request] : awaited_) {
    apply(orders::command::doubted{request.label});
    if (!request.promise)
      continue;
    auto answer = outcome_of(request.intent, request.label, outcome::in_doubt);
    answer.text = "the order gate ended before the exchange answered";
    // What the stream has told is known all the same.
    if (request.what != awaited::what::edit && orders::is_over(answer.order.state))
      answer.outcome = outcome::done;
    request.promise->deliver(std::move(answer));
  }
  awaited_.clear();
  static_cast<void>(end_unkept(why)); // the answers to them
  refresh_counters();
}

} // namespace cafnode::session
