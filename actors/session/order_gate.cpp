#include "actors/session/order_gate.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/cancels_committed.hpp"
#include "actors/session/exits_only.hpp"
#include "actors/session/gate/admission_queue.hpp"
#include "actors/session/gate/holder_check.hpp"
#include "actors/session/gate/outcomes.hpp"
#include "actors/session/gate/position_monitor.hpp"
#include "actors/session/gate/reconciler.hpp"
#include "actors/session/gate/stop_monitor.hpp"
#include "actors/session/sibling_messages.hpp"
#include "actors/session/witness_book.hpp"
#include "runtime/base/deferred_work.hpp"
#include "runtime/process/tell.hpp"

#include <utility>

namespace cafnode::session {

namespace {

/// How often the open orders are compared with what is known of them: whatever the stream keeps to itself is noticed.
constexpr std::chrono::seconds look_every{5};

/// The report of an edit that this fill has overtaken. Without it, the fill would end the order with its old terms.
std::optional<venues::order_updated> edit_shown_by(const orders::ledger& book, const venues::fill_report& fill) {
  const auto* known = fill.order_amount.is_zero() ? nullptr : book.find_attempt(fill.label);
  if (known == nullptr || !known->edit || known->standing != orders::standing::open || known->report.trigger ||
      known->report.order_id != fill.order_id || fill.at_ms <= known->report.updated_ms)
    return std::nullopt;
  auto report = known->report;
  const auto [low, high] = std::minmax(known->report.price, known->edit->price); // a band may have stopped the price
  if (fill.order_amount != known->edit->amount || fill.order_price < low || fill.order_price > high ||
      (fill.order_amount == report.amount && fill.order_price == report.price))
    return std::nullopt;
  report.amount = fill.order_amount;
  report.price = fill.order_price;
  ++report.updated_ms; // the exchange's own report, which has the average price, must still count as news
  return venues::order_updated{std::move(report)};
}

/// A list that is dear spends the weight of the whole address, which logins and other accounts need too. So operators
/// get it no more often than the routine poll asks for it. Other lists wait for the account's credits alone.
base::time_point asked_list_turn(const session_context& context, base::time_point now) {
  const auto& traits = context.config.traits;
  const auto& outside = context.outside;
  return traits.list_gap.count() == 0 || !outside.budget
             ? now
             : outside.budget->polls().asked_turn(outside.record.get(), now, traits.poll_every);
}

/// A gate that was given up may run on for a while beside its successor, on the same ledger.
bool is_replaced(const session_context& context, const caf::abstract_actor& gate) {
  return context.gate && context.gate->id() != gate.id();
}

/// A flatten sends nothing without the list of instruments, so a first reading that came to nothing is repeated soon.
void hurry_instruments(const session_outside& outside) {
  if (outside.instruments && outside.risk && !outside.instruments->table() &&
      !outside.risk->rules()->standing_targets().empty())
    outside.instruments->doubt();
}

/// True: there were some.
bool drop_orders_in_gaps(const gate::gate_core& core, gate::ledger_writer& writer) {
  const auto& outside = core.context.outside;
  const auto gaps = outside.risk ? outside.risk->gaps() : nullptr;
  if (!gaps || (outside.tenure && !outside.tenure->knows_master)) // without the log, the guard's finding may be old
    return false;
  const auto& pool = outside.tenure ? outside.tenure->pool : core.context.config.name;
  const auto cancels = risk::orders_in_gaps(*outside.risk->rules(), *gaps, pool, core.book());
  for (const auto& cancel : cancels)
    writer.drop(cancel.intent, cancel.note);
  return !cancels.empty();
}

/// Orders from before the node has joined its cluster may still rest. True: there were some.
bool drop_entries_beside_pools(const gate::gate_core& core, gate::ledger_writer& writer) {
  if (!gate::is_beside_pools(core.context))
    return false;
  std::vector<orders::command::unwanted> cancels;
  for (const auto& [number, order] : core.book().live())
    if (const auto why = order.is_wanted && !order.asked.reduce_only
                             ? gate::check_beside_pools(core, risk::restoring({}, order))
                             : std::nullopt)
      cancels.push_back({number, why->note()});
  for (const auto& cancel : cancels)
    writer.drop(cancel.intent, cancel.note);
  return !cancels.empty();
}

void set_listening(const gate::gate_core& core, bool is_listening) {
  if (const auto& witness = core.context.outside.witness)
    witness->set_listening(core.context.config.name, is_listening, core.context.exchange.ms(core.now()));
}

} // namespace

/// Each part uses only those above it.
struct order_gate::parts {
  explicit parts(order_gate& self)
      : core{self, *self.context_, [&self] {
               self.attend();
               self.tell_if_drained();
               self.end_if_idle();
             }} {}

  gate::gate_core core;
  gate::commit_barrier barrier{core};
  gate::ledger_writer writer{core, barrier};
  gate::in_flight_table in_flight{core, barrier, writer};
  gate::edit_table edits{core};
  gate::cancel_queue cancels{core, barrier, in_flight};
  gate::position_monitor positions{core, writer};
  gate::stop_monitor stops{core, writer};
  gate::reconciler reconciler{core, writer, in_flight, edits, cancels};
  gate::block_sweeper sweeper{core, writer, reconciler.markers()};
  gate::admission_queue admission{core, barrier, in_flight, edits, cancels, sweeper};
};

order_gate::order_gate(caf::actor_config& config, std::shared_ptr<session_context> context)
    : process_base{config, context->config.path + "/order_gate"},
      context_{std::move(context)},
      parts_{std::make_unique<parts>(*this)} {}

order_gate::~order_gate() = default;

caf::behavior order_gate::behave() {
  context_->gate = caf::actor_cast<caf::actor>(this);
  process::tell(*this, context_->client, gate_up{context_->gate});
  parts_->barrier.resume();
  parts_->edits.inherit();
  look();
  const auto admit = [this](auto&& wanted) {
    auto promise = make_response_promise();
    if (const auto wrong = gate::why_ambiguous(parts_->core.book(), wanted))
      promise.deliver(*wrong);
    else
      parts_->admission.ask(std::forward<decltype(wanted)>(wanted), promise);
    refresh_counters_later();
    return promise;
  };
  return {
      [admit](place_order& wanted) { return admit(std::move(wanted)); },
      [admit](const edit_order& wanted) { return admit(wanted); },
      [admit](const cancel_order& wanted) { return admit(wanted); },
      [this, admit](const cancel_orders& wanted) {
        parts_->stops.note_cancel_all(wanted.filter);
        return admit(wanted);
      },
      [this](const order_news& news) { on_news(news); },
      [this](news_ended) {
        parts_->reconciler.lists().finish();
        parts_->core.can_cancel = false;
        drains_ = false;
        set_listening(parts_->core, false);
        parts_->in_flight.on_news_ended();
        parts_->core.attend();
      },
      [this](orders_held asked) { on_held(asked); },
      [this](look_now) { on_look_now(); },
      [this](const close_unlogged& wanted) { parts_->reconciler.unlogged().close(wanted); },
      [this](const look_up_stop& wanted) { parts_->stops.look_up(wanted.name, wanted.is_after_close); },
      [this](const witnessed& heard) { on_witnessed(heard); },
      [this](const repeat_exit& wanted) { parts_->reconciler.unlogged().repeat(wanted); },
      [this](cancels_written) { attend(); },
      [this](const cancels_committed& cancels) {
        parts_->cancels.note_committed(cancels.intents);
        if (cancels.is_account_wide)
          parts_->cancels.allow_mass_cancel();
        attend();
      },
      [this](const relay_cancel& wanted) {
        parts_->cancels.relay(wanted);
        attend();
      },
      [this](orders_kept) {
        parts_->barrier.on_committed();
        parts_->core.attend();
      },
      [this](limits_changed) { parts_->core.policy.use(context_->config.gate); },
      [this](begin_reconcile begun) { on_begin_reconcile(begun); },
      [this](exits_allowed) { on_exits_allowed(); },
      [this](stream_began mark) { process::tell(*this, context_->client, mark); },
      [this](orders_allowed now) { on_allowed(now); },
  };
}

void order_gate::on_news(const order_news& news) {
  auto& is = *parts_;
  if (context_->config.traits.streams_requests && is.in_flight.is_change(news))
    is.reconciler.expect_report(news.token);
  if (const auto* updated = std::get_if<venues::order_updated>(&news.what))
    is.in_flight.take(*updated);
  if (const auto* filled = std::get_if<venues::filled>(&news.what))
    if (const auto edited = edit_shown_by(is.core.book(), filled->fill)) {
      is.in_flight.take(*edited);
      is.writer.learn(edited->order, "stream");
    }
  const bool was_asked_for =
      news.token != 0 && (is.in_flight.take(news) || is.reconciler.take(news) || is.cancels.take(news) ||
                          is.positions.take(news) || is.sweeper.take(news));
  if (const auto* failed = std::get_if<venues::edit_failed>(&news.what))
    is.in_flight.take(*failed);
  if (!was_asked_for)
    is.reconciler.take_unasked(news);
  is.in_flight.settle_reported();
  is.core.attend();
}

void order_gate::on_allowed(orders_allowed now) {
  parts_->core.can_cancel = now.allowed && !stopping_;
  allow(now.allowed && !stopping_);
  drains_ = now.drains;
  tell_if_drained();
}

void order_gate::on_witnessed(const witnessed& heard) {
  for (const auto& report : heard.reports)
    parts_->writer.learn(report, "stream");
  for (const auto& fill : heard.fills)
    parts_->writer.learn(fill);
  parts_->in_flight.settle_reported();
  parts_->core.attend();
}

void order_gate::on_begin_reconcile(begin_reconcile begun) {
  parts_->core.lacks_setup = begun.lacks_setup;
  parts_->core.queries_rest_until = {};
  parts_->core.can_cancel = false;
  allow(false);
  parts_->positions.forget_question();
  parts_->sweeper.forget_question();
  parts_->positions.forget_refusals();
  parts_->sweeper.forget_refusals();
  parts_->reconciler.begin();
  parts_->core.can_cancel = !stopping_;
  parts_->cancels.begin();
  attend();
}

void order_gate::on_exits_allowed() {
  parts_->core.are_exits_allowed = true;
  parts_->sweeper.sweep();
  attend();
}

void order_gate::on_look_now() {
  parts_->core.care.forget_refusals(parts_->core.book(), now());
  parts_->positions.forget_refusals();
  parts_->sweeper.forget_refusals();
  parts_->sweeper.sweep();
  parts_->core.care.list_again(asked_list_turn(*context_, now().steady));
  attend();
}

void order_gate::on_held(orders_held asked) {
  attend(); // new orders that wait are refused now
  context_->outside.record->counters.holds_seen.store(asked.number);
}

void order_gate::allow(bool allowed) {
  parts_->core.is_live = allowed;
  parts_->core.are_exits_allowed = false;
  set_listening(parts_->core, allowed);
  if (allowed)
    parts_->positions.hurry();
  if (const auto& budget = context_->spending.budget(); budget && allowed)
    budget->end_stall(now().steady);
  parts_->sweeper.sweep();
  attend();
}

void order_gate::attend() {
  if (std::exchange(attends_, true))
    return;
  auto& is = *parts_;
  is.edits.refuse_fenced();
  // A change is handed out once, and the successor must not miss it. This gate only finishes its own requests.
  if (is_replaced(*context_, *this)) {
    is.cancels.serve();
    is.admission.serve();
    attends_ = false;
    return process::tell(*this, context_->gate, cancels_written{});
  }
  for (auto changed = context_->orders->take_touched(); !changed.empty(); changed = context_->orders->take_touched()) {
    is.reconciler.review(changed);
    is.cancels.review(changed);
    is.admission.review(changed);
  }
  is.cancels.serve();
  is.reconciler.serve();
  is.positions.read_baseline();
  is.admission.serve();
  attends_ = false;
  const bool tended_exits = is.core.tends_exits();
  is.reconciler.announce();
  if (!tended_exits && is.core.tends_exits()) // it may not become live, and exits need the sweep and their proofs
    return on_exits_allowed();
  refresh_counters_later();
}

void order_gate::look() {
  if (is_replaced(*context_, *this) || context_->config.is_spare)
    return;
  look_timer_ = after(look_every, [this] { look(); });
  parts_->barrier.note_published();
  refresh_counters(); // credits come back while nothing happens
  parts_->positions.learn_found_trades();
  hurry_instruments(context_->outside);
  const bool had_entries = drop_entries_beside_pools(parts_->core, parts_->writer);
  if (drop_orders_in_gaps(parts_->core, parts_->writer) || had_entries)
    attend();
  if (!parts_->core.tends_exits() || !parts_->reconciler.is_announced())
    return;
  parts_->stops.look();
  parts_->positions.drop_expired();
  parts_->positions.compare();
  if (parts_->reconciler.check_stream())
    attend();
}

void order_gate::refresh_counters_later() {
  // An ended gate may have no owner left to keep it alive.
  if (!context_->gate || is_replaced(*context_, *this))
    return refresh_counters();
  if (!std::exchange(deferring_self_, ctrl()))
    base::deferred_work::defer([this] {
      const auto alive = std::move(deferring_self_);
      refresh_counters();
    });
}

void order_gate::refresh_counters() {
  auto& counters = context_->outside.record->counters;
  const auto& book = context_->orders->book();
  const auto at = now();
  if (const auto& tenure = context_->outside.tenure) {
    tenure->exchange_lead_ms = context_->exchange.ms(at) - at.steady.time_since_epoch() / std::chrono::milliseconds{1};
    tenure->unanswered_since = parts_->in_flight.unanswered_since();
  }
  counters.orders_in_doubt.store(static_cast<std::uint32_t>(book.doubt_count()), std::memory_order_relaxed);
  counters.orders_open.store(static_cast<std::uint32_t>(book.open_count()), std::memory_order_relaxed);
  context_->spending.carries(book.open_count() + book.doubt_count());
  const auto restored = context_->spending.restore_time(context_->config.query_credits);
  counters.restore_ms.store(static_cast<std::uint32_t>(restored / std::chrono::milliseconds{1}),
                            std::memory_order_relaxed);
  counters.matching_left.store(parts_->core.policy.matching_left(at.steady), std::memory_order_relaxed);
  counters.credits_left.store(parts_->core.policy.credits_left(at.steady), std::memory_order_relaxed);
}

void order_gate::tell_if_drained() {
  if (parts_->in_flight.empty() && std::exchange(drains_, false))
    process::tell(*this, context_->client, orders_drained{});
}

void order_gate::end_if_idle() {
  if (stopping_ && parts_->in_flight.empty() && parts_->barrier.empty() &&
      (!parts_->core.can_cancel || parts_->cancels.empty()))
    stop(*stopping_);
}

void order_gate::on_stop(const caf::error& reason) {
  parts_->admission.close();
  // Where closing the socket cancels nothing, the gate stays open for these cancels.
  auto& can_cancel = parts_->core.can_cancel;
  can_cancel =
      can_cancel && !context_->config.traits.end_with_connection && parts_->cancels.cancel_session_orders() != 0;
  if (can_cancel)
    attend();
  else
    allow(false);
  stopping_ = reason;
  drain_timer_ = after(context_->config.drain_max, [this] {
    const auto& tenure = context_->outside.tenure; // its next owner sends them
    if (parts_->core.is_live && !parts_->cancels.empty() && !(tenure && tenure->leaves_orders))
      context_->notify(fact::order_alarm{}, now(),
                       "the connection stops before all of its cancels were sent: those orders rest until it is back, "
                       "here or on another node");
    stop(*stopping_);
  });
  end_if_idle();
}

void order_gate::on_end(const caf::error&) {
  auto& is = *parts_;
  const bool is_current = context_->gate && context_->gate->id() == id(); // one that was given up ends late
  session_context::leave(context_->gate, *this);
  is.barrier.note_published();
  is.admission.close();
  is.core.can_cancel = false;
  allow(false);
  constexpr auto* why = "the order gate ended before the disk had the order";
  context_->untold = is.barrier.abandon(why);
  if (is_current) // until the next gate has asked, nobody hears what becomes of them
    is.core.apply(orders::command::lost{});
  is.in_flight.abandon();
  static_cast<void>(is.barrier.abandon(why)); // the answers to them
  if (is_replaced(*context_, *this))
    attend();
  refresh_counters();
}

} // namespace cafnode::session
