#include "actors/pool/berth.hpp"

#include "actors/orders/rollback_check.hpp"
#include "actors/orders/rollback_mark.hpp"
#include "actors/pool/cancel_quota.hpp"
#include "actors/pool/key_verdict.hpp"
#include "actors/session/cancels_committed.hpp"
#include "actors/session/exits_only.hpp"
#include "actors/session/machine_settings.hpp"
#include "actors/session/messages.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::pool {

namespace {

constexpr std::chrono::seconds idle_after{5};
constexpr std::chrono::minutes wait_max{1};

/// Why a risk rule has cancelled the order, so that its early event gives that reason too. Empty: none has.
std::string note_of_rule(const orders::intent& one) {
  using enum venues::refusal_reason;
  const auto is_cause = [&one](auto reason) { return one.note.starts_with(risk::risk_refusal{reason, {}}.note()); };
  return is_cause(halted) || is_cause(lease_ended) || is_cause(not_permitted) ? one.note : std::string{};
}

/// The margin is for the stream to tell of the last order, and for the log to take that.
bool is_block_witnessed(const session::tenure& tenure, std::int64_t stamp_ms) {
  constexpr std::int64_t margin_ms = 500;
  const auto& block = tenure.unswept;
  return !block.keys.empty() && stamp_ms + tenure.exchange_lead_ms > block.until_ms + margin_ms &&
         tenure.witness->has_heard_all_since(block.from_ms);
}

} // namespace

berth::berth(keeper_context& context, std::string name, const pool_offer& offer,
             std::shared_ptr<session::rate_budget> budget, std::function<void()> wake)
    : at_{context},
      offer_{offer},
      pool_{context.tables().pools.at(offer.spec.name).spec},
      lease_{std::make_shared<base::lease_cell>(*context.inputs.lease_clock)},
      journal_{std::make_shared<tenure_journal>(std::move(wake))},
      block_{context, name, *tenure_, session::venue_of(*offer.each.exchange).orders.wide_lists} {
  const auto& row = at_.tables().connections.at(name);
  auto archive = std::make_unique<orders::ledger_archive>();
  archive->ledgers().emplace(name, orders::ledger_archive::kept{row.traits, at_.picture.state.ledger(name)->book()});
  archive->fills() = orders::fill_feed{1}; // the log tells them
  tenure_->records = std::make_shared<orders::order_records>(std::move(archive), journal_);
  tenure_->ledger = name;
  tenure_->pool = pool_.name;
  tenure_->epoch = row.epoch;
  tenure_->client_id = offer.client_id;
  tenure_->positions = at_.picture.state.positions(pool_.account);
  tenure_->budget = std::move(budget);
  judge_account(at_.picture.state, at_.offers, offer_, false, *tenure_);
  tenure_->witness = at_.open_witness(pool_.account);
  tenure_->master = {lease_, at_.inputs.depot.master.way};
  tenure_->forward_fill = at_.forward_fill;
  tenure_->unswept = row.unswept;
  tenure_->planned = row.planned;
  tenure_->given_up = row.given_up;
  tenure_->is_state_checked = at_.reported_live.contains(name);
  if (const auto& notes = at_.inputs.notes;
      !tenure_->is_state_checked && notes && !notes->note(orders::unconfirmed_log_note).empty())
    tenure_->unconfirmed = row.planned;
  tenure_->is_swept = row.unswept.instruments.empty();
  for (const auto& [intent, edit] : at_.tables().extension.edits.of(name))
    tenure_->edits.push_back({intent, edit.amount, edit.price});
  said_ = {std::move(name), row.epoch};
}

/// When an order may leave is the same throughout an epoch.
void berth::follow_rules() {
  const auto& row = at_.tables().connections.at(said_.connection);
  const auto& logged = at_.tables().spec_of(row);
  needs_renewal |= needs_new_epoch(pool_.rules.durability, logged.rules.durability);
  if (!needs_renewal && logged.version != pool_.version)
    pool_ = logged;
}

bool berth::is_home() const {
  return is_direct(pool_) && at_.tables().connections.at(said_.connection).number == home_number;
}

/// A live session goes on with a key of the pool's account, although its file holds another one by now.
bool berth::is_stale(const pool_offer& offer) const {
  const bool can_go_on = said_.is_live && at_.tables().is_one_account(offer.spec.identity, offer_.spec.identity);
  return needs_renewal || offer.each.revision != offer_.each.revision ||
         (offer.spec.identity != offer_.spec.identity && !can_go_on);
}

void berth::exchange_records() {
  const bool is_global = pool_.rules.durability == conf::pool_durability::global;
  const bool holds = is_current();
  if (holds)
    tenure_->given_up = std::max(tenure_->given_up.load(), at_.tables().connections.at(said_.connection).given_up);
  // Once the pool has another account, no next owner would find an order of this session.
  const bool may_send =
      holds && at_.tables().is_one_account(at_.tables().pools.at(pool_.name).spec.identity, offer_.spec.identity);
  lease_->hold(may_send ? base::lease{epoch(), at_.lease_end} : base::lease{});
  tenure_->knows_master = at_.knows_master;
  while (!kept_.empty() && (!is_global || kept_.begin()->first <= witnessed()))
    journal_->reach(kept_.extract(kept_.begin()).mapped());
  block_.follow(holds, is_home());
  for (auto& each : journal_->take())
    if (holds)
      at_.out.push(command::record{said_.connection, epoch(), ++pushed_, std::move(each)}, is_global);
  if (CAFNODE_MUTANT(sent_uncommitted))
    journal_->reach(pushed_);
}

/// The last entry that a node of another region has.
std::uint64_t berth::witnessed() const {
  std::uint64_t last = 0;
  for (const auto& [name, node] : at_.tables().nodes)
    last = node.is.region != at_.inputs.region ? std::max(last, node.seen) : last;
  return last;
}

void berth::kept(const kept_record& what, std::uint64_t entry) {
  kept_[entry] = what.number;
  if (what.over_limit)
    tenure_->refuse(what.number, *what.over_limit);
  if (what.refused.empty())
    return;
  tenure_->refuse(what.refused);
  const auto ledger = record->orders();
  ledger->cancel(ledger->book().number_of(what.refused)); // whatever becomes of the gate that waits for it
}

void berth::cancel(const std::vector<std::uint64_t>& intents) const {
  const auto orders = record->orders();
  session::cancels_committed cancels;
  for (const auto number : intents)
    if (const auto one = at_.picture.state.ledger(said_.connection)->book().peek(number))
      if (const auto own = orders->book().number_of(one->latest().report.label);
          orders->cancel(own, note_of_rule(*one)))
        cancels.intents.push_back(own);
  // Where the exchange tells no cause, a node that has not read the halt yet would take the mass cancel for a fault.
  cancels.is_account_wide = exchange().orders.exclusive_account &&
                            session::venue_of(exchange()).orders.tells_cancel_cause &&
                            is_all_stopped(at_.picture.state, pool_.account);
  if (const auto gate = record->gate())
    process::tell(at_.self, gate, std::move(cancels));
}

void berth::cancel_unlogged() {
  const auto gate = record->gate();
  if (!gate || is_current())
    return;
  const auto& logged = at_.picture.state.ledger(said_.connection)->book();
  record->orders()->read([&](const orders::ledger& book) {
    for (const auto& [number, one] : book.live()) {
      const auto& order = one.latest().report;
      const auto label = book.labels().read(order.label);
      if (label && label->direct_mark != 0 && orders::may_live(one) && logged.number_of(order.label) == 0)
        last_cancels_.emplace_back(new session::relayed_cancel{one.asked.instrument, order.order_id, order.label});
    }
  });
  for (const auto& each : last_cancels_)
    process::tell(at_.self, gate, session::relay_cancel{each});
}

/// A gate that is not told waits for a commit before it cancels, and that may never come.
void berth::repeat_cancels_to_new_gate() {
  if (is_stopping || !is_current())
    return;
  const auto gate = record->gate();
  if (!gate || std::exchange(informed_gate_, gate->id()) == gate->id())
    return;
  std::vector<std::uint64_t> cancelled;
  for (const auto& [number, one] : at_.picture.state.ledger(said_.connection)->book().live())
    if (!one.is_wanted)
      cancelled.push_back(number);
  if (!cancelled.empty())
    cancel(cancelled);
  session::cancels_committed of_users;
  for (const auto number : cancelled_here_) // the earlier gate may have ended before it marked the order
    if (record->orders()->book().live().contains(number) && record->orders()->cancel(number))
      of_users.intents.push_back(number);
  if (!of_users.intents.empty())
    process::tell(at_.self, gate, std::move(of_users));
}

void berth::note_cancel(const std::string& name) {
  record->orders()->read([&](const orders::ledger& book) {
    const auto is_live = [&book](std::uint64_t number) { return book.live().contains(number); };
    if (cancelled_here_.size() >= 2 * book.live().size())
      std::erase_if(cancelled_here_, std::not_fn(is_live));
    if (const auto number = book.number_of(name); is_live(number))
      cancelled_here_.insert(number);
  });
}

void berth::answered(base::duration round_trip) {
  if (round_trip > base::duration{})
    latency_.add(round_trip, at_.now());
}

void berth::unanswered(base::duration since) {
  if (since > std::chrono::microseconds{latency_.us()})
    latency_.add(since, at_.now());
}

std::uint32_t berth::take_wait_us() {
  const auto wait = std::max(std::exchange(queued_, {}), tenure_->budget->order_wait(at_.now()));
  return static_cast<std::uint32_t>(std::min<base::duration>(wait, wait_max) / std::chrono::microseconds{1});
}

/// An idle session is measured by a probe.
void berth::measure() {
  const bool is_idle = at_.now() - latency_.measured() >= idle_after;
  if (const auto trip = trips_.take(*record); trip && is_idle)
    latency_.add(*trip, at_.now());
  else if (is_idle && said_.is_live && at_.has_lease())
    trips_.probe(at_.self, *record, idle_after);
  const auto& trips = record->counters.round_trip;
  said_.latency_us = latency_.us();
  said_.mean_us = static_cast<std::uint32_t>(trips.sum_us() / std::max<std::uint64_t>(1, trips.count()));
  said_.p99_us = static_cast<std::uint32_t>(std::min(trips.quantile_us(990), trips.max_us()));
}

void berth::watch_answers() {
  const auto& counters = record->counters;
  const auto since = tenure_->unanswered_since.load();
  if (!said_.is_live)
    answers_ = {};
  else if (answers_.look({since != base::time_point{} ? std::optional{since} : std::nullopt,
                          counters.order_socket_pongs + counters.order_round_trip.count(),
                          std::chrono::microseconds{said_.mean_us}},
                         at_.now()))
    process::tell(at_.self, record->client(), session::send_probe{true});
  said_.is_silent = answers_.is_silent() && !CAFNODE_MUTANT(silence_unnoticed);
  if (const auto gate = record->gate(); std::exchange(tenure_->is_silent, said_.is_silent) != said_.is_silent && gate)
    process::tell(at_.self, gate, session::cancels_written{}); // it looks at what waits
}

void berth::report(bool is_due) {
  repeat_cancels_to_new_gate();
  const auto gist = [this] {
    return std::tuple{said_.is_live, said_.is_swept,  said_.is_proven,    said_.latency_us,   said_.mean_us,
                      said_.trouble, said_.is_silent, said_.is_witnessed, said_.awaits_marker};
  };
  const auto before = gist();
  const auto view = record->view();
  if (std::exchange(said_.is_live, view.phase == session::phase::live))
    said_.trouble.clear(); // an obstacle is no reason for not being live
  watch_answers();
  said_.is_swept = tenure_->is_swept;
  said_.awaits_marker = tenure_->awaits_marker;
  said_.is_witnessed = !said_.is_swept && said_.is_live && is_block_witnessed(*tenure_, at_.stamp_ms());
  said_.is_proven = said_.is_live && said_.is_swept && record->counters.orders_in_doubt == 0;
  if (said_.is_live)
    said_.trouble = view.obstacle.substr(0, 200);
  else if (session::sends_only_exits(view.cause))
    said_.trouble = view.cause.substr(0, 200);
  else if (is_due || session::sends_only_exits(said_.trouble))
    said_.trouble =
        (view.closed.cause.empty() ? view.cause : view.closed.cause + ": " + view.closed.text).substr(0, 200);
  if (is_due)
    measure();
  if (is_stopping)
    return;
  const auto& block =
      block_.next(is_due, !tenure_->is_sweeping() && ((said_.is_live && !said_.is_silent) || !is_home()));
  const auto& told = said_.block;
  if (gist() == before && std::tie(block.from_ms, block.instruments, block.keys, block.families) ==
                              std::tie(told.from_ms, told.instruments, told.keys, told.families))
    return;
  said_.block = block;
  exchange_records(); // it speaks of all before it
  block_.reported(at_.out.push(said_));
}

} // namespace cafnode::pool
