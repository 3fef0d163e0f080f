#include "actors/session/gate/rollback_checker.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/rollback.hpp"
#include "actors/orders/rollback_mark.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::session::gate {

namespace {

constexpr std::size_t under_way_max = 4;
constexpr std::chrono::milliseconds retry_after{500};
constexpr std::int64_t block_slack_ms = 10'000;       // the exchange's clock may step
constexpr std::chrono::seconds marker_tried_every{1}; // nothing tells the gate of a halt's end
constexpr std::chrono::minutes unconfirmed_tried_for{1};
constexpr std::chrono::seconds repeat_pause_min{4};
constexpr std::chrono::minutes repeat_pause_max{10};
constexpr std::chrono::minutes repeated_for{60}; // and for as long as a halt lasts

base::duration repeat_pause(base::duration searched_for) {
  return std::clamp<base::duration>(searched_for / 4, repeat_pause_min, repeat_pause_max);
}

/// A connection's own row cannot tell of a copy that was noticed by a counter, or in which it had no order.
bool is_halted_for_past(const session_context& context) {
  return context.outside.risk && context.outside.risk->rules()->unconfirmed_past() != nullptr;
}

/// A flatten may be of a copy, and may have closed these positions since through a connection that had no order there.
venues::positions_listed positions_being_closed(const session_context& context) {
  venues::positions_listed held;
  if (context.positions == nullptr || !context.outside.risk ||
      context.outside.risk->rules()->standing_targets().empty())
    return held;
  for (const auto& row : context.positions->rows())
    if (!row.ours.is_zero() && held.positions.size() < orders::rollback_check::idle_instruments_max)
      held.positions.push_back({row.instrument, row.ours, {}});
  return held;
}

/// A list that lags may lack what the account held at its last comparison. That instrument needs a marker too.
venues::positions_listed with_last_holdings(venues::positions_listed held, const session_context& context) {
  if (context.positions != nullptr)
    for (const auto& row : context.positions->rows())
      if (row.exchange && !row.exchange->is_zero())
        held.positions.push_back({row.instrument, *row.exchange, {}});
  return held;
}

/// A page that was read for a marker also ends the doubts of known orders. The search that follows may have to wait a
/// minute for the request weight to read it again.
void learn_ends(const venues::orders_listed& page, const orders::ledger& ledger, ledger_writer& writer) {
  for (const auto& order : page.orders)
    if (const auto* known = ledger.find_attempt(order.label);
        known != nullptr && !known->is_over() && orders::is_over(order.state))
      writer.learn(order, "query", page.exchange_ms);
}

} // namespace

/// The stream can tell of an order from after the copy before the search starts. The ledger then looks newer than it
/// is.
rollback_checker::rollback_checker(gate_core& core, ledger_writer& writer, marker_sender& markers)
    : core_{core}, writer_{writer}, lists_{core, markers, core.attend} {
  if (const auto known = facts(); known.is_known)
    gap_at_first_ = orders::rollback_check{core_.book(), known}.gap();
}

orders::rollback_facts rollback_checker::facts() const {
  orders::rollback_facts known{core_.context.exchange.ms(core_.now())};
  known.closed_kept_ms = core_.context.config.care.proof.closed_kept_ms;
  known.account_lists = core_.context.config.traits.account_lists;
  known.wide_lists = core_.context.config.care.wide_lists;
  if (const auto& tenure = core_.context.outside.tenure) {
    known.planned = tenure->planned;
    known.is_known = (tenure->given_up != 0 && tenure->given_up >= tenure->planned) ||
                     (!tenure->is_state_checked && is_halted_for_past(core_.context));
    if (!tenure->unswept.instruments.empty())
      known.ahead_until_ms = tenure->unswept.until_ms + block_slack_ms;
  } else if (orders::rolled_back_ms(core_.context.orders->records()) != 0) {
    known.unproven = orders::unproven_gap(core_.context.orders->records(), core_.context.orders->name());
    const auto is_old = [this](const orders::intent& one) { return is_from_before(one); };
    known.is_known = std::ranges::all_of(core_.book().live(), [&](const auto& each) { return is_old(each.second); }) &&
                     std::ranges::all_of(core_.context.orders->latest_ended(1), is_old);
  }
  return known;
}

bool rollback_checker::is_from_before(const orders::intent& one) const {
  const auto& tenure = core_.context.outside.tenure;
  return tenure ? one.number <= tenure->given_up
                : one.placed_ms <= orders::rolled_back_ms(core_.context.orders->records());
}

std::string_view rollback_checker::why_outdated(const orders::intent& one) const {
  if (is_from_before(one) && !CAFNODE_MUTANT(old_order_restored))
    return "it is from a backup or a copy of the state, and may have been cancelled since";
  const auto& tenure = core_.context.outside.tenure;
  if (tenure ? one.number <= tenure->unconfirmed
             : one.placed_ms <= orders::unconfirmed_ms(core_.context.orders->records()))
    return "no counter confirmed the state at a start, so this order may have been cancelled since";
  return {};
}

void rollback_checker::begin() {
  begun_ = core_.now().steady;
  const auto& tenure = core_.context.outside.tenure;
  for (auto& [token, each] : std::exchange(asked_, {}))
    failed(std::move(each), nullptr);
  if (!tenure)
    orders::limit_rollback_mark(core_.context.orders->records(), core_.context.exchange.ms(core_.now()));
  if (!tenure && orders::take_rollback_news(core_.context.orders->records(), core_.context.orders->name()))
    core_.context.notify(fact::order_alarm{{}, {}}, core_.now(),
                         "the state was put back from a copy: it is behind its counter. Orders that rest are adopted "
                         "and fills are counted; no order from before is placed again");
  lists_.forget_question();
  if (!std::exchange(has_started_, true) && !CAFNODE_MUTANT(rollback_unchecked))
    start();
}

/// A gate that follows a live one, here or on another node, only takes up a search that may be unproven.
void rollback_checker::start() {
  const auto& tenure = core_.context.outside.tenure;
  const bool is_first = !core_.context.was_live && !(tenure && tenure->is_state_checked);
  auto known = facts();
  if (!is_first && !known.unproven && !(tenure && tenure->given_up > tenure->planned))
    return;
  if (known.is_known && gap_at_first_)
    known.unproven = gap_at_first_;
  if (known.wide_lists.name_of != nullptr && CAFNODE_MAYBE("rollback.reads_wide_list"))
    known.singly_max = 0;
  const auto& gap = core_.rollback.emplace(core_.book(), known).gap();
  if (is_first)
    core_.rollback->answered(positions_being_closed(core_.context));
  lists_.allow_wide_lists(core_.rollback->wide_members());
  streamed_ms_ = known.now_ms;
  const bool needs_proof = gap && core_.context.config.care.proof.needs_marker && !CAFNODE_MUTANT(searched_by_time);
  keep_gap(needs_proof ? gap : std::nullopt);
  if (is_first) {
    lacks_proof_ = needs_proof && !known.is_known;
    stage_ = needs_proof && known.is_known ? stage::first_pass : stage::by_time;
  } else if (needs_proof && (!tenure || gap->up_to > gap->above + orders::numbers_after_rollback / 2)) {
    go_to_background();
  } else {
    core_.rollback.reset();
  }
}

/// A pool's ledger is in the log, whose rows tell the same until the connection has placed an order.
void rollback_checker::keep_gap(const std::optional<orders::rollback_gap>& gap) const {
  if (!core_.context.outside.tenure)
    orders::note_unproven_gap(core_.context.orders->records(), core_.context.orders->name(), gap);
}

void rollback_checker::end() {
  keep_gap(std::nullopt);
  core_.rollback.reset();
  stage_ = stage::by_time;
}

/// The first pass has told which instruments matter. Its answers may be from before the orders that the state lacks.
void rollback_checker::await_lists() {
  using state = list_barrier::state;
  const auto lists = lists_.advance(instruments_, streamed_ms_);
  if (lists == state::waiting) {
    auto& record = *core_.context.outside.record;
    if (const auto view = record.view(); view.phase == phase::reconciling)
      record.set_phase(view.phase, view.since, std::string{orders::marker_wait_cause});
    return process::tell(core_.self, core_.context.client, reconcile_waits{});
  }
  if (lists != state::passed || instruments_.empty()) {
    stage_ = stage::by_time;
    lacks_proof_ = !CAFNODE_MUTANT(search_not_repeated);
    const std::string_view why = lists == state::timed_out  ? "the exchange lists none"
                                 : lists == state::unmarked ? "none may be sent, as under a halt"
                                                            : "no instrument is known for one";
    core_.context.notify(fact::upkeep_failed{{}}, core_.now(),
                         fmt::format("no marker proves that the exchange's lists are up to date: {}. Orders and fills "
                                     "since the copy of the state may be found late: the search is repeated",
                                     why));
    return;
  }
  stage_ = stage::last_pass;
  // The trades may be behind the closed orders.
  if (const auto& proof = core_.context.config.care.proof; !proof.answers_are_dated)
    paused_until_ = begun_ + std::chrono::milliseconds{proof.lag_max_ms};
  core_.rollback->read_all_again();
}

void rollback_checker::go_to_background() {
  core_.rollback->keep_to_gap();
  stage_ = stage::unproven;
  unproven_since_ = core_.now().steady;
  repeat_at_ = unproven_since_ + repeat_pause_min;
  timer_ = core_.self.after(marker_tried_every, core_.attend);
}

/// A marker may become possible: a halt ends, or an instrument is found. Until then only time makes a lag pass.
void rollback_checker::serve_unproven() {
  using state = list_barrier::state;
  const auto& proof = core_.context.config.care.proof;
  const auto at = core_.now().steady;
  const auto lists = instruments_.empty() ? state::timed_out : lists_.advance(instruments_, streamed_ms_);
  if (lists == state::unmarked)
    lists_.restart();
  const bool may_be_proven = lists == state::waiting || (lists == state::unmarked && proof.sends_markers);
  if (lists == state::passed || (!may_be_proven && at - unproven_since_ >= repeated_for)) {
    stage_ = stage::late_pass;
    paused_until_ =
        std::max(paused_until_, at + std::chrono::milliseconds{proof.answers_are_dated ? 0 : proof.lag_max_ms});
    core_.rollback->read_all_again();
  } else if (at >= repeat_at_) {
    repeat_at_ = at + repeat_pause(at - unproven_since_);
    core_.rollback->read_all_again();
  } else {
    timer_ = core_.self.after(marker_tried_every, core_.attend);
  }
}

void rollback_checker::serve() {
  if (!core_.rollback || (is_in_background() && !core_.is_live))
    return;
  if (stage_ == stage::late_pass && is_idle())
    return end();
  if (stage_ == stage::unproven && is_idle())
    serve_unproven();
  if (stage_ == stage::first_pass && is_idle())
    stage_ = stage::awaiting_lists;
  if (awaits_lists() && core_.can_cancel)
    await_lists();
  ask_questions();
}

void rollback_checker::ask_questions() {
  const auto credits = core_.context.config.query_credits;
  while (core_.rollback->has_next() && asked_.size() < under_way_max) {
    const auto at = core_.now().steady;
    if (is_in_background() && !core_.context.spending.can_spare(credits, at)) // orders in doubt go first
      paused_until_ = std::max(paused_until_, at + retry_after);
    const auto due = std::max(paused_until_, core_.queries_rest_until);
    if (at < due || core_.policy.admit_query(credits, at) != gate_verdict::pass) {
      const auto wait =
          at < due ? std::min<base::duration>(due - at, retry_after) : core_.policy.query_wait(credits, at);
      if (!is_in_background())
        process::tell(core_.self, core_.context.client, reconcile_waits{});
      timer_ = core_.self.after(std::max<base::duration>(wait, std::chrono::milliseconds{1}), core_.attend);
      return;
    }
    auto next = core_.rollback->take_next();
    if ((next.is_of_account || next.ask.kind == orders::question_kind::positions) &&
        CAFNODE_MUTANT(other_instruments_unread))
      continue;
    if (next.ask.kind == orders::question_kind::closed_orders &&
        std::ranges::count(instruments_, next.ask.instrument) == 0)
      instruments_.push_back(next.ask.instrument);
    const auto token = core_.ask(next.ask);
    asked_.emplace(token, std::move(next));
  }
}

bool rollback_checker::finish() {
  if (!core_.rollback || is_in_background())
    return true;
  if (!is_idle() || stage_ == stage::first_pass || awaits_lists())
    return false;
  // What traded just before the stream began may have been in no list yet, and no record asks for it later.
  const auto& proof = core_.context.config.care.proof;
  if (stage_ == stage::by_time && !proof.answers_are_dated && core_.rollback->read_trades_again()) {
    paused_until_ = begun_ + std::chrono::milliseconds{proof.lag_max_ms};
    serve();
    return false;
  }
  if (lacks_proof_)
    go_to_background();
  else
    end();
  return true;
}

/// An unknown order that never traded matters only as proof, and for its number.
void rollback_checker::learn(const venues::order_report& closed, std::int64_t asked_ms) {
  const bool is_unknown = !closed.is_leg && writer_.notice_rollback(closed.label, closed.instrument, closed.created_ms);
  if (is_unknown ? !closed.filled.is_zero() || core_.book().number_of(closed.label) != 0
                 : core_.book().find_attempt(closed.label) != nullptr)
    writer_.learn(closed, "query", asked_ms);
}

/// A list that a marker has proven is newer than the copy. If its date is older, the exchange's clock was set back
/// before an edit that the state lacks.
venues::order_report rollback_checker::dated_after_copy(venues::order_report listed, std::int64_t asked_ms) const {
  const auto* known = core_.book().find_attempt(listed.label);
  if (known == nullptr || known->edit || listed.lacks != 0 || listed.order_id != known->report.order_id)
    return listed;
  const auto& last = known->report;
  const bool is_from_copy = last.updated_ms < streamed_ms_ || (asked_ms != 0 && last.updated_ms > asked_ms);
  if (is_from_copy && listed.updated_ms < last.updated_ms &&
      (listed.amount != last.amount || listed.price != last.price))
    listed.updated_ms = last.updated_ms + 1;
  return listed;
}

bool rollback_checker::take(const order_news& news) {
  auto found = asked_.extract(news.token);
  const auto* listed = std::get_if<venues::orders_listed>(&news.what);
  if (!found) {
    const bool is_for_marker = lists_.take(news);
    if (is_for_marker && listed != nullptr)
      learn_ends(*listed, core_.book(), writer_);
    return is_for_marker;
  }
  auto& check = *core_.rollback;
  if (listed != nullptr && found.mapped().ask.kind == orders::question_kind::open_orders) {
    for (const auto& each : listed->orders)
      if (!check.is_later(core_.book(), each.label))
        writer_.learn_listed(stage_ == stage::last_pass ? dated_after_copy(each, listed->exchange_ms) : each,
                             listed->exchange_ms);
  } else if (listed != nullptr) {
    for (const auto& each : listed->orders)
      if (!check.is_later(core_.book(), each.label))
        learn(each, listed->exchange_ms);
    check.answered(std::move(found.mapped()), *listed);
  } else if (const auto* trades = std::get_if<venues::fills_listed>(&news.what)) {
    for (const auto& each : trades->fills)
      if (check.is_unknown(core_.book(), each.label, each.at_ms) ||
          (core_.book().number_of(each.label) != 0 && !check.is_later(core_.book(), each.label)))
        writer_.learn(each);
    check.answered(std::move(found.mapped()), *trades);
  } else if (const auto* held = std::get_if<venues::positions_listed>(&news.what)) {
    check.answered(with_last_holdings(*held, core_.context));
  } else {
    failed(std::move(found.mapped()), std::get_if<venues::request_failed>(&news.what));
  }
  return true;
}

/// A connection that never went live could not cancel either. An instrument without orders may just have expired.
void rollback_checker::failed(query asked, const venues::request_failed* why) {
  const auto instrument = asked.ask.instrument;
  const bool is_of_account = asked.is_of_account;
  const auto at = core_.now().steady;
  const bool may_pass = why == nullptr || !orders::is_final_refusal(why->disposition);
  if (may_pass && why != nullptr)
    core_.note_failed_query();
  // Only this search can show a copy now, so a short outage must not end it.
  const bool must_persist =
      core_.is_state_unconfirmed() && !core_.rollback->gap() && at - begun_ < unconfirmed_tried_for;
  const auto pause = must_persist ? std::max<base::duration>(retry_after, (at - begun_) / 2) : retry_after;
  asked.tries = must_persist ? 0 : asked.tries;
  if (may_pass && core_.rollback->retry(std::move(asked))) {
    paused_until_ = at + pause;
    return;
  }
  if (!may_pass && !is_of_account && core_.rollback->read_singly(instrument))
    return;
  // A spent budget or an outage can outlast the tries. The list may hold a fill, so the search is not over.
  if (may_pass && core_.rollback->gap()) {
    lacks_proof_ = true;
    if (stage_ == stage::late_pass && at - unproven_since_ < repeated_for)
      stage_ = stage::unproven;
    if (stage_ == stage::unproven)
      paused_until_ = at + repeat_pause(at - unproven_since_);
  }
  if (stage_ == stage::unproven) // the next pass asks again
    return;
  const std::string_view cause = why != nullptr ? std::string_view{why->text} : "the query could not be sent";
  if (is_of_account)
    core_.context.notify(fact::order_alarm{{}, {}}, core_.now(),
                         fmt::format("the exchange does not list the past of the whole account, so fills since the "
                                     "copy of the state may be missing: {}; compare the positions",
                                     cause));
  else if (std::ranges::any_of(core_.book().live(), [&](const auto& each) {
             return core_.context.config.care.wide_lists.includes(instrument, each.second.asked.instrument);
           }))
    core_.context.notify(
        fact::order_alarm{{}, {}}, core_.now(),
        fmt::format("the exchange does not list the past of {}, so a state that was put back from a copy "
                    "would go unnoticed: {}",
                    instrument, cause));
}

} // namespace cafnode::session::gate
