#include "actors/orders/instrument_book.hpp"
#include "actors/session/order_gate.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

// What the gate does by itself: questions to the exchange, cancels of what has to go, and orders placed again.
namespace cafnode::session {

namespace {

/// How often the open orders are compared with what is known of them: whatever the stream keeps to itself is noticed.
constexpr std::chrono::seconds look_every{5};

/// Whether a refused question is answered all the same: there is no such order, or the exchange has no such instrument.
/// Any other refusal speaks of the question, and what was never looked for is not proven absent.
bool tells_that_none_is_there(const orders::question& asked, const venues::request_failed& failed,
                              const orders::instrument_book* instruments) {
  using kind = orders::question_kind;
  using venues::disposition;
  if (asked.kind == kind::open_orders)
    return false;
  const bool is_of_one = asked.kind != kind::closed_orders && asked.kind != kind::fills_since;
  if (is_of_one && failed.disposition == disposition::gone)
    return true;
  const auto listed = instruments == nullptr ? nullptr : instruments->table();
  return (failed.disposition == disposition::reject || failed.disposition == disposition::our_bug) && listed &&
         listed->complete() && listed->find(asked.instrument) == nullptr;
}

} // namespace

// -- a connection begins ----------------------------------------------------------------------------------------------

void order_gate::begin_reconciliation() {
  allow(false);
  announced_ = false;
  asked_.clear();
  positions_asked_ = 0;
  sweep_.token = 0;
  stream_.heard();
  apply(orders::command::lost{});
  doubted_before_.clear();
  for (const auto& [number, one] : book().live())
    if (orders::is_in_doubt(one))
      doubted_before_.push_back(number);
  care_.begin(book(), now());
  attend();
}

/// The client is told that it is live once the open orders are known and all that was in doubt was asked about.
void order_gate::tell_reconciled() {
  if (announced_ || !care_.is_through())
    return;
  announced_ = true;
  reconcile_summary summary;
  for (const auto number : doubted_before_) {
    const auto one = book().find(number);
    if (!one || orders::is_in_doubt(*one))
      continue;
    const auto ending = one->latest().ending;
    auto& count = orders::may_live(*one)                ? summary.adopted
                  : ending == orders::ending::absent    ? summary.absent
                  : ending == orders::ending::forgotten ? summary.forgotten
                                                        : summary.ended;
    ++count;
  }
  summary.in_doubt = book().doubt_count();
  summary.foreign = foreign_;
  doubted_before_.clear();
  process::tell(*this, context_->client, reconciled{summary});
}

// -- errands ----------------------------------------------------------------------------------------------------------

/// Sees to whatever has changed, until nothing more follows from it.
void order_gate::attend() {
  if (std::exchange(attends_, true))
    return;
  context_->orders->take_wishes();
  for (auto changed = context_->orders->take_touched(); !changed.empty(); changed = context_->orders->take_touched()) {
    care_.review(book(), changed, now());
    for (const auto& proven : care_.take_conclusions())
      conclude(proven);
  }
  run_errands();
  attends_ = false;
  tell_reconciled();
  refresh_counters();
}

void order_gate::run_errands() {
  ask_questions();
  if (allowed_) {
    cancel_unwanted();
    place_again();
  }
  std::optional<base::time_point> next = care_.due(orders::lane::questions);
  if (allowed_)
    for (const auto lane : {orders::lane::cancels, orders::lane::orders})
      if (const auto due = care_.due(lane); due && (!next || *due < *next))
        next = due;
  if (next)
    errand_timer_ =
        after(std::max<base::duration>(*next - now().steady, std::chrono::milliseconds{1}), [this] { attend(); });
  else
    errand_timer_.cancel();
}

void order_gate::ask_questions() {
  const auto credits = context_->config.query_credits;
  while (auto errand = care_.next(orders::lane::questions, book(), now())) {
    const auto at = now().steady;
    if (policy_.admit_query(credits, at) != gate_verdict::pass) {
      care_.put_back(*errand, at + policy_.query_wait(credits, at));
      if (!announced_)
        process::tell(*this, context_->client, reconcile_waits{});
      return;
    }
    const auto token = next_token();
    const auto question = errand->what.ask;
    asked_.emplace(token, std::move(*errand));
    process::tell(*this, context_->client, order_command{token, question});
  }
}

void order_gate::cancel_unwanted() {
  while (auto errand = care_.next(orders::lane::cancels, book(), now())) {
    const auto at = now().steady;
    if (policy_.admit_cancel(allowed_, at) != gate_verdict::pass)
      return care_.put_back(*errand, at + policy_.cancel_wait(at));
    const auto id = errand->what.order_id;
    awaited request{awaited::what::cancel, errand->what.label, errand->intent};
    request.errand = std::move(*errand);
    command(std::move(request), cancel_by_id{id});
  }
}

/// Prices move: what was to rest then may not be wanted now.
bool order_gate::is_lost_for_long(const orders::intent& one) const {
  // From when the exchange last had it, by its own clock: ours may have been set since, and each refusal is younger.
  const auto had = std::find_if(one.attempts.rbegin(), one.attempts.rend(), [](const orders::attempt& each) {
    return each.ending == orders::ending::told && (each.report.lacks & venues::field_updated) == 0;
  });
  const auto age_ms = had == one.attempts.rend() ? base::to_unix_ms(now().wall) - one.attempts.front().planned_ms
                                                 : context_->exchange.ms(now()) - had->report.updated_ms;
  return age_ms > context_->config.gate.restore_within.count();
}

void order_gate::give_up(const orders::intent& one) {
  fact::order_alarm alarm{one.latest().report.label, one.latest().report.order_id}; // the ledger lets go of it now
  constexpr std::string_view why =
      "it was lost too long ago to be placed again: place a new order if it is still wanted";
  want_no_more(one.number, std::string{why});
  context_->notify(std::move(alarm), now(), std::string{why});
}

void order_gate::place_again() {
  while (auto errand = care_.next(orders::lane::orders, book(), now())) {
    const auto at = now();
    if (const auto lost = book().live().find(errand->intent);
        lost != book().live().end() && is_lost_for_long(lost->second)) {
      give_up(lost->second);
      care_.answered(*errand, {}, book(), at);
      continue;
    }
    if (!may_decide())
      return care_.put_back(*errand, at.steady + std::chrono::milliseconds{100});
    const bool held = context_->outside.record->orders_held() || !context_->orders->records().trouble().empty();
    if (held || policy_.admit_order(allowed_, at.steady) != gate_verdict::pass)
      return care_.put_back(*errand, at.steady + policy_.order_wait(at.steady));
    const auto taken =
        apply(orders::command::place_again{errand->intent, base::to_unix_ms(at.wall), valid_until_ms(at)});
    const auto one = book().live().find(errand->intent);
    if (!taken.changed || one == book().live().end()) {
      policy_.unsent(at.steady);
      care_.answered(*errand, {}, book(), at);
      continue;
    }
    const auto& which = one->second.latest();
    context_->notify(fact::order_again{taken.label, errand->what.label, which.number, which.report.amount}, at,
                     "a loss had taken it from the exchange");
    awaited request{awaited::what::place, taken.label, errand->intent};
    request.errand = std::move(*errand);
    command(std::move(request), orders::request_of(one->second, which));
  }
}

// -- answers to questions ---------------------------------------------------------------------------------------------

void order_gate::answered(const orders::errand& asked, const order_news& news) {
  orders::answer_worth worth;
  if (const auto* orders = std::get_if<venues::orders_listed>(&news.what)) {
    listed(asked, *orders);
    worth = {orders->exchange_ms, orders->unreadable == 0, 0};
  } else if (const auto* fills = std::get_if<venues::fills_listed>(&news.what)) {
    for (const auto& fill : fills->fills)
      learn(fill);
    worth = {fills->exchange_ms, fills->unreadable == 0 && !fills->has_more,
             fills->fills.empty() ? 0 : fills->fills.back().at_ms};
  } else if (const auto* failed = std::get_if<venues::request_failed>(&news.what)) {
    if (!tells_that_none_is_there(asked.what.ask, *failed, context_->outside.instruments.get())) {
      care_.failed(asked, book(), now());
      if (asked.what.ask.kind == orders::question_kind::open_orders)
        context_->notify(fact::upkeep_failed{{}}, now(),
                         failed->text + "; asked again, no order is taken before that is answered");
      return;
    }
  } else if (std::holds_alternative<not_sent>(news.what)) {
    return care_.failed(asked, book(), now());
  }
  care_.answered(asked, worth, book(), now());
  for (const auto& proven : care_.take_conclusions())
    conclude(proven);
}

void order_gate::listed(const orders::errand& asked, const venues::orders_listed& orders) {
  const bool is_list = asked.what.ask.kind == orders::question_kind::open_orders;
  foreign_ = is_list ? 0 : foreign_;
  for (auto report : orders.orders) {
    if ((report.lacks & venues::field_label) != 0 && !is_list)
      report.label = asked.what.label; // it is the answer to that one
    if (is_list && CAFNODE_MUTANT(open_taken_for_cancelled))
      report.state = venues::order_state::cancelled;
    const auto asked_ms = orders.exchange_ms != 0 ? orders.exchange_ms : base::to_unix_ms(now().wall);
    if (learn(report, "query", asked_ms) && announced_)
      stream_.learned_otherwise(report.label, now().steady);
    foreign_ += is_list && book().number_of(report.label.empty() ? report.order_id : report.label) == 0 ? 1 : 0;
  }
  if (is_list && announced_ && orders.unreadable == 0)
    doubt_unlisted(orders);
}

/// What is known as open and is not in the list may be over, if it was there long enough to be listed.
void order_gate::doubt_unlisted(const venues::orders_listed& orders) {
  const auto at_ms = orders.exchange_ms != 0 ? orders.exchange_ms : base::to_unix_ms(now().wall);
  const auto settled_before_ms = at_ms - context_->config.care.proof.lag_max_ms;
  std::vector<std::string_view> open;
  for (const auto& listed : orders.orders)
    open.push_back(listed.order_id);
  std::sort(open.begin(), open.end());
  std::vector<std::string> missing;
  for (const auto& [number, one] : book().live())
    for (const auto& each : one.attempts)
      if (each.standing == orders::standing::open && each.is_known() && each.report.updated_ms < settled_before_ms &&
          !std::binary_search(open.begin(), open.end(), std::string_view{each.report.order_id}))
        missing.push_back(each.report.label);
  for (const auto& label : missing)
    doubt(label, "the exchange does not list it among the open orders");
}

// -- the look at what the stream may have kept to itself --------------------------------------------------------------

void order_gate::look() {
  look_timer_ = after(look_every, [this] { look(); });
  if (told_ != 0)
    context_->orders->told(told_);
  refresh_counters(); // credits come back while nothing happens
  learn_found_trades();
  if (!allowed_ || !announced_)
    return;
  compare_positions();
  const auto at = now().steady;
  if (auto muted = stream_.take_muted(at)) {
    const auto text = fmt::format("the exchange says of an order what its stream has not told: {}", *muted);
    context_->notify(fact::private_stream_silent{stream_doubted_}, now(), text);
    return process::tell(*this, context_->client, private_stream_muted{text, std::exchange(stream_doubted_, true)});
  }
  if (book().open_count() == 0 || CAFNODE_MUTANT(stream_trusted) ||
      !context_->spending.can_spare(context_->config.query_credits, at))
    return;
  care_.list_again(at);
  attend();
}

} // namespace cafnode::session
