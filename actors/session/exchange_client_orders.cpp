#include "actors/orders/marker.hpp"
#include "actors/session/account_stops.hpp"
#include "actors/session/connection_key.hpp"
#include "actors/session/counting.hpp"
#include "actors/session/exchange_client.hpp"
#include "actors/session/exits_only.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

#include <fmt/format.h>

// The side of the client that faces the order gate.
namespace cafnode::session {

namespace {

// Longer than a node's lease in a pool, so a node that is cut off sets no timer whose deadline the log lacks. One that
// only waits for a second region or a stalled disk goes on renewing, or the timer would cancel its orders.
constexpr std::chrono::seconds deadline_awaited_max{4};

// A node that knows no master, or has less than this of its lease left, may have been replaced. The new owner sets the
// same timer, and OKX takes one request a second for it. So the timer waits for a fresh lease, but not for half its
// least period.
constexpr std::chrono::milliseconds fresh_lease_min{1'500};
constexpr std::chrono::seconds fresh_lease_awaited_max{5};

/// Whether a lost home's unlogged orders should have been found by now. A new owner that cannot list them lets the
/// connection's timer cancel them, since no halt or lease reaches them. The orders in the log are then restored.
bool is_sweep_overdue(const session_context& context, base::moment now) {
  constexpr std::int64_t list_awaited_ms = 3'000;
  const auto& tenure = *context.outside.tenure;
  return context.config.traits.tells_cancel_cause && !tenure.is_swept && !tenure.unswept.keys.empty() &&
         context.exchange.ms(now) > tenure.unswept.until_ms + list_awaited_ms;
}

bool has_expired(const order_command& command, std::int64_t exchange_ms) {
  const auto* order = std::get_if<venues::order_request>(&command.what);
  const auto* edit = std::get_if<venues::edit_request>(&command.what);
  const auto valid_until_ms = order != nullptr ? order->valid_until_ms : edit != nullptr ? edit->valid_until_ms : 0;
  return valid_until_ms != 0 && valid_until_ms <= exchange_ms;
}

bool has_orders_or_position(const orders::ledger& book) {
  return !book.live().empty() ||
         std::ranges::any_of(book.sums().all(), [](const auto& sum) { return !sum.second.is_zero(); });
}

bool is_reduce_only(const order_command& command) {
  const auto* order = std::get_if<venues::order_request>(&command.what);
  const auto* edit = std::get_if<venues::edit_request>(&command.what);
  return order != nullptr ? order->reduce_only : edit != nullptr && edit->reduce_only;
}

} // namespace

void exchange_client::on_gate_up(const caf::actor& gate) {
  if (gate == gate_)
    return;
  unwatch(gate_watch_);
  gate_ = gate;
  awaits_stream_began_ = false;
  context_->outside.record->set_gate(gate);
  gate_watch_ = watch(gate, [this](const caf::error&) { gate_ = nullptr; });
  if (phase_.current() == phase::live)
    advance(phase::reconciling, "the order gate was restarted");
  if (resumed_ && phase_.current() == phase::reconciling)
    ask_for_reconciliation();
}

void exchange_client::ask_for_reconciliation() {
  held_summary_.reset();
  if (!context_->config.has_orders || CAFNODE_MUTANT(live_unreconciled))
    return on_reconciled({});
  if (!gate_)
    return;
  process::tell(*this, gate_, begin_reconcile{.lacks_setup = !is_set_up_});
  if (sends_exits_ || !unfit_.empty())
    allow_exits();
  else
    exits_timer_ = after(exits_wait_max, [this] { allow_exits(); });
}

void exchange_client::allow_exits() {
  if (phase_.current() != phase::reconciling || !gate_)
    return;
  sends_exits_ = !account_.holds_exits();
  if (!sends_exits_) {
    exits_timer_ = after(exits_wait_max, [this] {
      account_.look();
      allow_exits();
    });
    return show_what_is_missing();
  }
  process::tell(*this, gate_, exits_allowed{});
  show_what_is_missing();
  if (!is_reading_) // not from inside the machine
    instruments_timer_ = after({}, [this] { tend_instruments(); });
}

void exchange_client::show_what_is_missing() {
  auto& record = *context_->outside.record;
  const auto shown = record.view();
  if (phase_.current() != phase::reconciling || !is_current() || shown.cause == orders::marker_wait_cause)
    return;
  const auto missing = !unfit_.empty()           ? unfit_
                       : account_.holds_orders() ? "the exchange has not said yet which account its key is of"
                       : is_set_up_              ? "it waits for the exchange's lists of its orders and fills"
                                                 : runner_->machine().why_no_orders(now().steady);
  record.set_phase(shown.phase, shown.since, std::string{exits_only_cause} + missing);
}

void exchange_client::on_reconciled(const reconcile_summary& summary) {
  if (phase_.current() != phase::reconciling)
    return;
  if (!unfit_.empty() || !is_set_up_ || awaits_stream_began_)
    return context_->spending.end_turn(now().steady);
  account_.look();
  if (account_.holds_orders()) {
    held_summary_ = summary;
    return context_->spending.end_turn(now().steady);
  }
  sends_exits_ = false;
  exits_timer_.cancel();
  const auto took = now().steady - phase_.since();
  if (context_->config.has_orders)
    context_->notify(fact::reconciled{summary, took}, now(), "what became of the orders is known");
  context_->was_live = true;
  context_->refusals.accepted();
  context_->spending.end_turn(now().steady);
  if (const auto& budget = context_->outside.budget)
    budget->renewals().give_back(connection_key(context_->config.path));
  // Before others can see that it is live: what they ask for then finds the gate open.
  if (gate_)
    process::tell(*this, gate_, orders_allowed{true});
  advance(phase::live, "reconciled");
  runner_->lanes().proven();
  count(counters_.lives);
  tend_instruments();
  account_timer_ = after({}, [this] { account_.look(); });
}

void exchange_client::on_stream_muted(const private_stream_muted& muted) {
  if (phase_.current() != phase::live)
    return;
  // What the orders are is asked first, on the same connection; only a stream that stays muted costs it.
  if (muted.again)
    return give_up(process::reason_code::peer_unavailable, "private stream silent", 0, muted.text);
  advance(phase::reconciling, "the private stream fell silent");
  ask_for_reconciliation();
}

void exchange_client::on_command(const order_command& command) {
  got_on();
  const bool is_query = std::holds_alternative<orders::question>(command.what);
  const bool adds_risk = std::holds_alternative<venues::order_request>(command.what) ||
                         std::holds_alternative<venues::edit_request>(command.what);
  // After a rollback, going live waits for a marker. Closing an account waits for nothing.
  const auto* order = std::get_if<venues::order_request>(&command.what);
  const bool is_unlogged =
      order != nullptr && (orders::is_marker_label(order->label) || orders::is_closing_label(order->label));
  const bool takes_it =
      !adds_risk || phase_.current() == phase::live || is_unlogged || (sends_exits_ && is_reduce_only(command));
  const bool may = has_links() && resumed_ && !stopping_ && takes_it;
  epoch_ = CAFNODE_MUTANT(lease_unchecked) ? 0 : command.epoch;
  const bool is_deposed = epoch_ != 0 && !permit_.holds(epoch_); // so that it is refused, and not left in doubt
  const auto exchange_ms = is_query || context_->config.traits.signs_deadline ? context_->exchange.ms(now()) : 0;
  const bool is_expired = has_expired(command, exchange_ms);
  const auto stopped = command.stopped ? command.stopped() : std::nullopt;
  is_submitting_ = true;
  const auto request =
      may && !is_deposed && !is_expired && !stopped && !CAFNODE_MAYBE("client.machine_full") ? submit(command) : 0;
  is_submitting_ = false;
  const auto epoch = std::exchange(epoch_, 0);
  const auto cost = is_query ? venues::credits{0, context_->config.query_credits, 0} : venues::credits{1, 0, 0};
  context_->spending.handed_on(cost, request != 0, now().steady);
  settle_spending();
  if (is_deposed && context_->outside.tenure)
    context_->notify(fact::upkeep_failed{{}}, now(),
                     "an order was stopped before the socket: this node's lease has run out");
  if (stopped)
    return tell_gate({command.token, *stopped});
  if (request == 0) {
    tell_gate({command.token, not_sent{is_deposed   ? "this node's lease has run out"
                                       : is_expired ? "its deadline passed before it could be sent"
                                       : may        ? "too many requests wait for their answers"
                                                    : "the connection is not live",
                                       is_expired}});
    return;
  }
  if (is_query && std::get<orders::question>(command.what).kind == orders::question_kind::open_orders)
    list_token_ = command.token;
  tokens_.emplace(request, gate_request{command.token, exchange_ms, epoch, command.stopped});
}

venues::request_id exchange_client::submit(const order_command& command) {
  struct to_machine {
    exchange_client& self;

    venues::request_id operator()(const venues::order_request& order) const {
      count(self.counters_.orders_sent);
      return self.runner_->call(&venues::machine::place, order);
    }

    venues::request_id operator()(const venues::edit_request& change) const {
      return self.runner_->call(&venues::machine::edit, change);
    }

    venues::request_id operator()(const cancel_by_id& cancel) const {
      return self.runner_->call(
          &venues::machine::cancel_order,
          venues::order_ref{cancel.instrument, cancel.order_id, cancel.label, cancel.in_batch, cancel.is_stop});
    }

    venues::request_id operator()(const cancel_everything& cancel) const {
      return self.runner_->call(&venues::machine::cancel_all, cancel.instrument);
    }

    venues::request_id operator()(const orders::question& question) const { return self.submit(question); }
  };

  return std::visit(to_machine{*this}, command.what);
}

venues::request_id exchange_client::submit(const orders::question& question) {
  using orders::question_kind;
  switch (question.kind) {
  case question_kind::open_orders:
    for (const auto& [number, one] : context_->orders->book().live())
      runner_->machine().expect_orders_in(one.asked.instrument);
    if (const auto& tenure = context_->outside.tenure)
      for (const auto& each : tenure->unswept.instruments)
        runner_->machine().expect_orders_in(each);
    for (const auto& each : instruments_with_stops(*context_))
      runner_->expect_stops_in(each);
    for (const auto& each : question.stops_in)
      runner_->expect_stops_in(each);
    return runner_->call(&venues::machine::list_open_orders);
  case question_kind::closed_orders:
    return question.offset == 0
               ? runner_->call(&venues::machine::list_closed_orders, question.instrument, question.is_old)
               : runner_->call(&venues::machine::list_more_closed_orders, question.instrument, question.offset);
  case question_kind::by_label:
    if (!question.is_stop)
      return runner_->call(&venues::machine::query_label, question.label, question.instrument);
    [[fallthrough]];
  case question_kind::by_id:
    return runner_->call(&venues::machine::look_up_order, venues::order_ref{question.instrument, question.order_id,
                                                                            question.label, false, question.is_stop});
  case question_kind::fills_of_order:
    return runner_->call(&venues::machine::list_order_fills,
                         venues::order_ref{question.instrument, question.order_id, question.label}, question.is_old);
  case question_kind::fills_since:
    return runner_->call(&venues::machine::list_fills_since, question.instrument, question.since_ms);
  case question_kind::positions:
    return runner_->call(&venues::machine::list_positions);
  case question_kind::ticker: {
    const auto query = runner_->machine().ticker_of(question.instrument);
    return query.method.empty() ? 0 : runner_->call(&venues::machine::read, query.method, query.params);
  }
  }
  return 0;
}

bool exchange_client::on_account_request(const account_request& request) {
  const venues::credits cost{0, context_->config.query_credits, 0};
  if (!resumed_ || stopping_ || phase_.current() == phase::closed ||
      !context_->spending.take_query(cost.other, now().steady))
    return false;
  account_request_ = {runner_->call(&venues::machine::read, request.query.method, request.query.params), request};
  context_->spending.handed_on(cost, account_request_.first != 0, now().steady);
  settle_spending();
  return account_request_.first != 0;
}

void exchange_client::handle(const venues::read_answered& answer) {
  if (const auto ticker = tokens_.extract(answer.request))
    return tell_gate({ticker.mapped().token, venues::market_price_in(runner_->machine().ticker_of({}), answer.result)});
  const auto& [asked, request] = account_request_;
  if (answer.request == asked)
    request.done(request.query.id_in(answer.result));
}

void exchange_client::handle(const venues::rate_reported& told) {
  if (const auto& budget = context_->spending.budget())
    budget->correct(told, now().steady);
}

/// Nobody takes over a node's own connection, so that needs no lease for its timer.
bool exchange_client::may_write() {
  const auto& outside = context_->outside;
  const bool awaits_journal = deadline_record_ != 0 && !context_->orders->records().is_synced(deadline_record_) &&
                              now().steady < deadline_waits_since_ + deadline_awaited_max;
  if (!is_current() || !permit_.holds() || awaits_journal)
    return false;
  if (!outside.tenure || !outside.master.lease)
    return true;
  if (!has_listed_ && is_sweep_overdue(*context_, now()))
    return false;
  const auto lease = outside.master.lease->left();
  if (lease.span >= fresh_lease_min && outside.tenure->knows_master)
    lease_fresh_at_ = now().steady;
  else if (context_->config.traits.tells_cancel_cause && lease_fresh_at_ &&
           now().steady < *lease_fresh_at_ + fresh_lease_awaited_max)
    return false;
  return lease.epoch != 0;
}

bool exchange_client::trades(std::string_view instrument) {
  if (!context_->config.has_orders)
    return false;
  const auto& book = context_->orders->book();
  return !book.sums().of({}, instrument).is_zero() ||
         std::ranges::any_of(book.live(), [&](const auto& each) { return each.second.asked.instrument == instrument; });
}

/// It stays logged in for as long as it would have stayed away, and its successor looks at the settings again. In a
/// pool it may have the orders of other connections to cancel.
bool exchange_client::stays_to_cancel(std::string_view why) {
  if (!context_->config.has_orders || (!context_->outside.tenure && !has_orders_or_position(context_->orders->book())))
    return false;
  if (!unfit_.empty() || stopping_)
    return true;
  const auto wait = context_->refusals.refused(login_name(), now().steady);
  unfit_ = at_peer(why);
  held_ = true;
  context_->notify(fact::refused{wait, retry_now()}, now(),
                   fmt::format("{}; it sends only cancels and exits, and is tried again in {} s, or now with `{}`",
                               unfit_, std::chrono::ceil<std::chrono::seconds>(wait).count(), retry_now()));
  unfit_timer_ = after(wait, [this] { give_up(process::reason_code::refused, "refused", 0, unfit_); });
  if (phase_.current() == phase::live) {
    advance(phase::reconciling, std::string{exits_only_cause} + unfit_);
    ask_for_reconciliation();
  } else if (phase_.current() == phase::reconciling) {
    allow_exits();
  }
  return true;
}

std::optional<std::uint64_t> exchange_client::epoch_of(venues::request_id request) {
  const auto found = request == 0 ? tokens_.end() : tokens_.find(request);
  const auto epoch = found != tokens_.end() ? found->second.epoch : epoch_;
  const bool is_stopped = found != tokens_.end() && found->second.stopped && found->second.stopped();
  return permit_.holds(epoch) && !is_stopped ? std::optional{epoch} : std::nullopt;
}

/// An order that goes by REST may wait for a socket. It is written only while the gate still waits for it.
std::function<bool()> exchange_client::permit_for(const venues::http_request& request) {
  if (!permit_.holds())
    return nullptr;
  if (request.order_request != 0)
    return [this, id = request.order_request] { return (is_submitting_ || tokens_.contains(id)) && epoch_of(id); };
  return [this, epoch = epoch_] { return permit_.holds(epoch); };
}

/// Written here, since the gate may be away.
void exchange_client::handle(const venues::cancel_timer_set& timer) {
  if (context_->config.traits.tells_cancel_cause || !is_current() || CAFNODE_MUTANT(timer_not_journaled))
    return;
  const bool is_taken_back = timer.latest_ms == 0;
  const auto set_ms = timer.set_ms != 0 ? timer.set_ms : context_->exchange.ms(now());
  context_->orders->apply(orders::command::timer_set{timer.instrument, timer.earliest_ms, timer.latest_ms,
                                                     timer.is_confirmed ? set_ms : 0});
  if (timer.is_confirmed || is_taken_back || !context_->config.gate.waits_for_disk ||
      CAFNODE_MUTANT(timer_set_before_logged))
    return;
  // Whoever goes on without this deadline would take the timer's cancels for a person's.
  auto& records = context_->orders->records();
  if (deadline_record_ == 0 || records.is_synced(deadline_record_))
    deadline_waits_since_ = now().steady;
  deadline_record_ = context_->orders->latest_record();
  records.when_synced(deadline_record_, [client = address()] {
    if (const auto still = caf::actor_cast<caf::actor>(client))
      process::tell_anonymous(still, orders_kept{});
  });
}

void exchange_client::tell_gate(order_news news) {
  if (news.token != 0)
    got_on();
  has_listed_ = has_listed_ || (news.token == list_token_ && std::holds_alternative<venues::orders_listed>(news.what));
  // Without a gate the news is not lost: the next one asks about everything before the connection is live again.
  if (gate_)
    process::tell(*this, gate_, std::move(news));
}

} // namespace cafnode::session
