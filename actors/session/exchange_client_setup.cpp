#include "actors/orders/order_records.hpp"
#include "actors/session/counting.hpp"
#include "actors/session/exchange_client.hpp"
#include "actors/session/kept_refusal.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

#include <fmt/format.h>

#include <utility>

// What a connection costs its account, and when it may begin.
namespace cafnode::session {

namespace {

// A dial that takes longer than this does not keep from others what it cannot use yet.
constexpr std::chrono::seconds turn_held_max{2};

// No disk keeps a connection away for longer.
constexpr std::chrono::milliseconds note_wait_max{250};

// A turn for something else than the set-up, which nobody has asked for again.
constexpr std::chrono::seconds wish_forgotten{2};

// A machine that has waited longer is made anew: its credentials may have been replaced meanwhile.
constexpr std::chrono::seconds credentials_fresh{1};

// Another connection may show meanwhile that the key is accepted.
constexpr std::chrono::seconds inherited_wait_step{1};

// A spare may have died unnoticed. One that does not answer within this time is given up, and the next client dials.
constexpr std::chrono::seconds spare_answers_within{1};

} // namespace

rate_budget::turn exchange_client::ask_turn() {
  if (context_->spending.has_turn())
    return {true, {}};
  auto cost = runner_->machine().setup_cost();
  if (context_->config.has_orders)
    cost.other += 2 * context_->config.query_credits; // with these each reconciliation begins
  return context_->spending.ask_turn(context_->was_live ? standing::returning : standing::fresh, cost, now().steady);
}

login_hold::who exchange_client::login_name() const {
  return static_cast<login_hold::who>(reinterpret_cast<std::uintptr_t>(context_.get()));
}

std::string exchange_client::retry_now() const {
  return "cafctl sup restart " + label();
}

void exchange_client::on_give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) {
  const bool refused = why == venues::give_up::refused;
  if (refused)
    runner_->lanes().acquit(); // at any other address it would be told the same
  if (why == venues::give_up::banned) {
    runner_->lanes().acquit();
    path_.banned(retry_after);
    // A recorded ban holds the next client back, until it ends or is lifted.
    return give_up(process::reason_code::peer_unavailable, "banned", 0, at_peer(text),
                   path_.is_banned() ? std::chrono::milliseconds{0} : retry_after);
  }
  if (why == venues::give_up::over_rate && is_current())
    context_->spending.drain(now().steady);
  if (why == venues::give_up::over_rate && path_.way() != nullptr && !context_->config.has_orders)
    path_.way()->over_rate(retry_after);
  give_up(refused ? process::reason_code::refused : process::reason_code::peer_unavailable,
          refused ? "refused" : "unavailable", 0, refused ? this->refused(at_peer(text)) : at_peer(text), retry_after);
}

/// The exchange said no for good. Gives the text for a person, with what to do.
std::string exchange_client::refused(std::string_view text) {
  if (auto* way = path_.way();
      way != nullptr && context_->config.has_orders && phase_.current() == phase::authenticating) {
    way->login_refused(std::string{text}); // perhaps for its address alone, which must not hold up the whole key
    return fmt::format("{}; it waits for a proxy through which the key is accepted", text);
  }
  auto& logins = context_->outside.logins;
  auto& hold = logins && phase_.current() == phase::authenticating ? *logins : context_->refusals;
  const auto at = now();
  const auto wait = hold.refused(login_name(), at.steady);
  keep_refusal(*context_, &hold == logins.get(), wait);
  auto said = fmt::format("{}; tried again in {} s", text, std::chrono::ceil<std::chrono::seconds>(wait).count());
  if (!context_->outside.tenure || &hold != logins.get()) // a pool's key is renewed for all nodes at once
    said += fmt::format(", or now with `{}`", retry_now());
  context_->notify(fact::refused{wait, retry_now()}, at, said);
  return said;
}

/// Whether the exchange has refused this connection, or its key, and it is too early to ask again.
bool exchange_client::is_held() {
  const auto at = now();
  const bool insists = std::exchange(context_->retries_at_once, false);
  context_->inherits_refusal = context_->inherits_refusal && !insists;
  auto wait = std::min<base::duration>(inherited_wait(*context_), inherited_wait_step);
  const auto& logins = context_->outside.logins;
  const bool is_inherited = wait != base::duration::zero() && !logins->is_holding(at.steady);
  if (wait == base::duration::zero())
    wait = context_->refusals.ask(login_name(), at.steady, insists);
  if (logins && wait == base::duration::zero())
    wait = logins->ask(login_name(), at.steady, insists);
  if (wait == base::duration::zero()) {
    held_ = false;
    return false;
  }
  context_->spending.forget_ask(at.steady); // its turn would keep out the one connection that may try the key
  if (!std::exchange(held_, true))
    context_->outside.record->set_phase(
        phase::idle, at,
        fmt::format("{}; now: `{}`", is_inherited ? inherited_wait_cause : "waits, since the exchange refused it",
                    retry_now()));
  turn_timer_ = after(wait, [this] { wait_for_turn(); });
  return true;
}

/// Sees to a machine with the credentials of now. Without one the connection is given up, a moment later: a process
/// cannot end before it has begun.
bool exchange_client::has_machine() {
  const auto at = now().steady;
  if (runner_ && at - machine_made_at_ < credentials_fresh && !CAFNODE_MAYBE("client.machine_anew"))
    return true;
  auto made = context_->outside.make_machine();
  if (!made) {
    turn_timer_ = after(std::chrono::milliseconds{1}, [this, why = std::move(made).fault()] {
      give_up(process::reason_code::peer_unavailable, "no_credentials", 0, why, {}, 0, true);
    });
    return false;
  }
  runner_ = std::make_unique<machine_runner>(std::move(made).value(), tools(), static_cast<runner_listener&>(*this),
                                             take_recorder());
  machine_made_at_ = at;
  return true;
}

void exchange_client::wait_for_turn() {
  if (is_held() || !has_machine() || !has_path() || take_spare())
    return;
  if (const auto turn = ask_turn(); !turn.granted) {
    if (!turn_timer_.armed())
      context_->outside.record->set_phase(phase::idle, now(),
                                          "waits until its account's rate budget allows its set-up");
    turn_timer_ = after(turn.wait, [this] { wait_for_turn(); });
    return;
  }
  dial_once_noted(context_->outside.budget ? context_->orders->records().sync_notes() : 0,
                  now().steady + note_wait_max);
}

/// Goes on with the socket and the machine of a spare, from where a dial would have subscribed. Both clients are pinned
/// to this thread, so the other one is between two messages.
bool exchange_client::take_spare() {
  const auto spare = std::exchange(context_->outside.spare, {}).lock();
  auto* giver = spare && spare->client ? caf::actor_cast<exchange_client*>(spare->client) : nullptr;
  if (giver == nullptr || giver->phase_.current() != phase::live || !giver->runner_->lanes().is_intact() ||
      giver->standby_ || giver->path_.way() != nullptr || path_.way() != nullptr)
    return false;
  runner_.swap(giver->runner_);
  runner_->hand_to(tools(), *this);
  giver->runner_->hand_to(giver->tools(), *giver);
  spare->links = nullptr;
  context_->spending.take_machine_of(spare->spending);
  context_->exchange = spare->exchange;
  giver->gave_socket(context_->config.name);

  const auto at = now();
  count(counters_.opens);
  counters_.last_frame_ns.store(at.steady.time_since_epoch().count(), std::memory_order_relaxed);
  context_->links = &runner_->lanes();
  context_->pulse.opened(at.steady);
  context_->answers.opened(at.steady);
  advance(phase::dialing, "takes the socket of " + spare->config.name);
  advance(phase::authenticating, "the link is open");
  watch_path();
  handle(venues::stage_reached{venues::stage::subscribing});
  handle(venues::stage_reached{venues::stage::resumed});
  if (context_->outside.settings)
    runner_->call(&venues::machine::change, context_->take_settings());
  runner_->call(&venues::machine::answer_heartbeat); // also answers a question that the spare left open
  settle_spending();
  spare_timer_ = after(spare_answers_within, [this, frames = counters_.frames_in.load()] {
    if (counters_.frames_in.load() == frames)
      on_silent(spare_answers_within);
  });
  return true;
}

/// It rests until its pool stops it: a restart would log in again in the middle of the takeover.
void exchange_client::gave_socket(const std::string& to) {
  resumed_ = false;
  tick_timer_.cancel();
  answer_timer_.cancel();
  path_timer_.cancel();
  context_->pulse.dialing();
  static_cast<void>(context_->answers.ended(now().steady, false, {}));
  advance(phase::closed, "gave its socket to " + to);
}

/// Set-ups take credits faster than the notes run ahead: a process that is killed now must not leave them unknown.
void exchange_client::dial_once_noted(std::uint64_t record, base::time_point until) {
  if (record != 0 && !context_->orders->records().is_synced(record) && now().steady < until)
    turn_timer_ = after(std::chrono::milliseconds{1}, [this, record, until] { dial_once_noted(record, until); });
  else if (const auto wait = book_dials(); wait > base::duration::zero())
    turn_timer_ = after(wait, [this] { dial(); });
  else
    dial();
}

/// How long until the last of the lanes may be dialed: each of them is a dial of its own.
base::duration exchange_client::book_dials() {
  auto wait = base::duration::zero();
  if (const auto& dials = context_->outside.dials)
    for (auto left = runner_->machine().lanes().size(); left > 0; --left)
      wait = dials->book(now().steady);
  return CAFNODE_MAYBE("client.dial_queued") ? wait + std::chrono::milliseconds{150} : wait;
}

void exchange_client::dial() {
  if (!has_machine() || !has_path())
    return;
  count(counters_.opens);
  context_->links = &runner_->lanes();
  advance(phase::dialing, "started");
  turn_timer_ = after(turn_held_max, [this] { context_->spending.end_turn(now().steady); });
  watch_path();
  runner_->start();
}

bool exchange_client::on_dialed() {
  // The dial took so long that the turn was given back: the credits are needed only now.
  if (const auto turn = ask_turn(); !turn.granted) {
    turn_timer_ = after(turn.wait, [this] { on_dialed(); });
    return false;
  }
  turn_timer_.cancel();
  const auto at = now();
  counters_.last_frame_ns.store(at.steady.time_since_epoch().count(), std::memory_order_relaxed);
  context_->pulse.opened(at.steady);
  context_->answers.opened(at.steady);
  advance(phase::authenticating, "the link is open");
  runner_->open();
  if (const auto changed = std::exchange(changed_early_, std::nullopt))
    runner_->call(&venues::machine::change, *changed);
  settle_spending();
  return false;
}

bool exchange_client::may_spend(const venues::credits& cost) {
  if (!is_current())
    return false;
  const bool granted = context_->spending.ask_turn(standing::live, cost, now().steady).granted;
  turn_timer_.cancel();
  if (!granted)
    turn_timer_ = after(wish_forgotten, [this] { context_->spending.forget_ask(now().steady); });
  return granted;
}

/// Tells the budget what the machine has sent and heard. After each call to the machine.
void exchange_client::settle_spending() {
  if (is_current())
    context_->spending.saw(runner_->machine().traffic(), now().steady);
}

void exchange_client::on_settings_changed() {
  if (!context_->outside.settings || stopping_ || phase_.current() == phase::closed)
    return;
  auto settings = context_->take_settings();
  drop_standby(); // it has the old channels
  if (has_links())
    watch_path();
  if (manager_)
    process::tell(*this, manager_, limits_changed{});
  if (gate_)
    process::tell(*this, gate_, limits_changed{});
  if (phase_.current() < phase::authenticating) {
    changed_early_ = std::move(settings);
    return;
  }
  runner_->call(&venues::machine::change, settings);
  settle_spending();
}

} // namespace cafnode::session
