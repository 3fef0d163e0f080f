#include "actors/session/connection_key.hpp"
#include "actors/session/exchange_client.hpp"
#include "actors/session/path_calls.hpp"

#include <algorithm>

// How its runner reaches the exchange, and the change to another proxy.
namespace cafnode::session {

namespace {

constexpr std::chrono::milliseconds path_looked_at{500};
constexpr std::chrono::seconds standby_max{8};
constexpr std::chrono::milliseconds turn_looked_at{50};
constexpr std::int64_t lookup_weight_max = 5; // of a query for one order or instrument, which may end a doubt

} // namespace

runner_tools exchange_client::tools() {
  const auto make_call = [this](const venues::http_request& request, auto may_write, auto done) {
    const bool is_poll = phase_.current() == phase::live && !request.is_urgent && request.weight > lookup_weight_max &&
                         context_->orders->book().doubt_count() == 0;
    if (auto why = request.timers_weight != 0 ? path_.note_timers(request.timers_weight) : ""; !why.empty())
      context_->notify(fact::upkeep_failed{{}}, now(), std::move(why));
    const auto make = calls_from(*this, [this, can_wait = is_poll || request.is_optional] {
      return can_wait ? path_.poll_calls() : path_.calls();
    });
    return make(request, std::move(may_write), std::move(done));
  };
  return {.make_link = [this](const auto& lane, auto& handler) { return path_.links()(lane, handler); },
          .make_call = make_call,
          .now = [this] { return now(); },
          .wake =
              [this, woken = caf::make_message(runner_woken{})] { // one message, sent for every input
                enqueue(caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, woken), nullptr);
              },
          .wake_in = [this](base::duration wait) { tick_timer_ = after(wait, [this] { runner_->tick(); }); },
          .is_supervised = true};
}

/// A connection that cannot be recorded trades all the same.
std::unique_ptr<recording::recorder> exchange_client::take_recorder() {
  const auto& source = context_->outside.recorders;
  if (auto why = source ? source->take_fault() : std::string{}; !why.empty())
    context_->notify(fact::upkeep_failed{{}}, now(), std::move(why));
  return source ? source->take() : nullptr;
}

/// The machine has to know it too, or it would take the new deadlines for past.
void exchange_client::on_clock_set_back(const clock_set_back& step) {
  context_->exchange.heard(step.exchange_ms, step.read, step.asked);
  if (runner_)
    runner_->machine().correct_clock(step.exchange_ms, step.asked, step.read);
}

void exchange_client::handle(const venues::connection_ending& ending) {
  if (ending_timer_.armed())
    return;
  const auto patience = ending.within / 2;
  const auto delay =
      context_->outside.tenure ? renewal_delay(context_->config.name, patience) : std::chrono::milliseconds{};
  // Not from inside the machine, which the drain calls.
  ending_timer_ = after(delay, [this, why = "the exchange will end it: " + ending.text,
                                at_latest = now().steady + patience] { renew_in_turn(why, at_latest); });
}

void exchange_client::renew_in_turn(const std::string& why, base::time_point at_latest) {
  if (stopping_)
    return;
  const auto& budget = context_->outside.budget;
  const auto at = now().steady;
  if (budget && at < at_latest && !budget->renewals().take(connection_key(context_->config.path), at))
    ending_timer_ = after(turn_looked_at, [this, why, at_latest] { renew_in_turn(why, at_latest); });
  else
    hand_over("ending", why);
}

/// Without a proxy it waits, and keeps nothing of its account's budget from others meanwhile.
bool exchange_client::has_path() {
  const auto lacks = path_.acquire();
  if (!lacks)
    return true;
  context_->spending.forget_ask(now().steady);
  context_->spending.end_turn(now().steady);
  if (const auto shown = context_->outside.record->view(); shown.cause != lacks->why)
    context_->outside.record->set_phase(
        phase::idle, shown.phase == phase::idle && !shown.cause.empty() ? shown.since : now(), lacks->why);
  turn_timer_ = after(lacks->retry_in, [this] { wait_for_turn(); });
  return false;
}

/// The exchange has seen nothing of a dial that a proxy has failed, so another proxy is tried without a back-off.
bool exchange_client::redial() {
  if (phase_.current() != phase::dialing || !path_.replace())
    return false;
  runner_->start();
  return true;
}

void exchange_client::watch_path() {
  if (!path_.may_change())
    return;
  path_timer_ = after(path_looked_at, [this] {
    watch_path();
    if (auto* way = path_.way(); way != nullptr && !stopping_ && way->must_yield())
      return give_up(process::reason_code::peer_unavailable, "yielded", 0,
                     "its proxy is to be left, or a session with orders needs its place there");
    if (!stopping_ && !standby_ && (context_->config.has_orders || !reader_) &&
        path_.find_next(phase_.current() == phase::live))
      change_path();
  });
}

void exchange_client::change_path() {
  const std::string why = "it changes its proxy";
  if (resumed_ && !context_->config.has_orders) {
    if (auto machine = context_->outside.make_machine()) {
      auto next = tools();
      next.make_link = path_.next_links();
      next.make_call = calls_from(*this, [this] { return path_.next_calls(); });
      next.is_supervised = false;
      next.wake_in = [this](base::duration wait) {
        standby_tick_ = after(wait, [this] {
          standby_->runner().tick();
          settle_standby();
        });
      };
      standby_.emplace(permit_, std::move(machine).value(), std::move(next), take_recorder());
      standby_timer_ = after(standby_max, [this] { drop_standby(); });
    }
    return;
  }
  path_.leave_next();
  hand_over("proxy_changed", why);
}

/// Waits for the answers that are under way, and leaves the orders to the next client.
void exchange_client::hand_over(std::string cause, const std::string& why) {
  is_moving_ = true;
  if (!resumed_)
    return give_up(process::reason_code::peer_unavailable, std::move(cause), 0, why);
  context_->outside.record->set_closed({std::move(cause), 0, why, now()});
  on_stop(process::make_reason(process::reason_code::peer_unavailable, why));
}

void exchange_client::settle_standby() {
  if (const auto& ban = standby_->ban())
    path_.next_banned(*ban);
  if (standby_->is_over() || (standby_->runner().is_ready() && (stopping_ || !has_links())))
    return drop_standby();
  if (!standby_->runner().is_ready())
    return;
  answer_now(false);
  standby_->swap(runner_);
  runner_->hand_to(tools(), *this);
  context_->links = &runner_->lanes();
  path_.take_next();
  runner_->lanes().proven();
  context_->spending.ended(now().steady);
  standby_timer_ = after(standby_max, [this] { drop_standby(); });
}

void exchange_client::drop_standby() {
  standby_tick_.cancel();
  standby_timer_.cancel();
  standby_.reset();
  path_.drop_next();
}

} // namespace cafnode::session
