#include "actors/session/connection_key.hpp"
#include "actors/session/exchange_client.hpp"
#include "actors/session/path_calls.hpp"

#include <algorithm>

// What a machine may need beside its first socket: other lanes, HTTP requests, pings of the WebSocket protocol;
// and the change of all of them to another proxy.
namespace cafnode::session {

namespace {

constexpr std::chrono::milliseconds path_looked_at{500};
constexpr std::chrono::seconds standby_max{8};
constexpr std::chrono::milliseconds turn_looked_at{50};
constexpr std::int64_t lookup_weight_max = 5; // of a query for one order or instrument, which may end a doubt

} // namespace

void exchange_client::on_lane_opened(venues::lane lane) {
  if (!links_)
    return;
  const bool was_last = links_.opened(lane);
  if (phase_.current() == phase::dialing) {
    if (was_last)
      on_opened();
    return;
  }
  got_on();
  machine_->lane_opened(lane, now(), *this);
  settle_spending();
  arm_tick();
  if (links_)
    links_.read_next(lane);
}

void exchange_client::open_lane(venues::lane lane, const venues::lane_spec& where) {
  if (links_)
    links_.open_later(lane, where, path_.links());
}

void exchange_client::on_ping(venues::lane from) {
  if (!links_)
    return;
  links_.took_ping(from);
  machine_->pinged(from, now(), *this);
  settle_spending();
  arm_tick();
}

bool exchange_client::ask(const venues::http_request& request) {
  const bool is_poll = phase_.current() == phase::live && !request.is_urgent && request.weight > lookup_weight_max &&
                       context_->orders->book().doubt_count() == 0;
  return permit_.holds() && links_ &&
         calls_.ask(
             request, calls_from(*this, [this, is_poll] { return is_poll ? path_.poll_calls() : path_.calls(); }),
             [this, epoch = epoch_] { return permit_.holds(epoch); }, links_.set());
}

void exchange_client::on_http_answered(const venues::http_answer& answer) {
  if (!calls_.took(answer.request) || !links_)
    return;
  const auto at = now();
  context_->pulse.attend(at.steady);
  if (answer.status != 0) {
    got_on();
    context_->pulse.stirred(at.steady);
  }
  machine_->answered(answer, at, *this);
  after_input(at);
  arm_tick();
  finish_if_drained();
}

void exchange_client::after_input(base::moment at) {
  if (const auto exchange_ms = machine_->take_exchange_ms(); exchange_ms != 0) {
    const auto asked = machine_->exchange_ms_asked_at();
    context_->exchange.heard(exchange_ms, at.steady, asked);
    if (asked && context_->outside.share_time)
      context_->outside.share_time({exchange_ms, *asked, at.steady});
  }
  settle_spending();
}

/// The machine has to know it too, or it would take the new deadlines for past.
void exchange_client::on_clock_set_back(const clock_set_back& step) {
  context_->exchange.heard(step.exchange_ms, step.read, step.asked);
  if (machine_)
    machine_->correct_clock(step.exchange_ms, step.asked, step.read);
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
  lane_links{*this, permit_, ++last_set_}.swap(links_);
  if (links_.open(machine_->lanes(), path_.links()))
    on_opened();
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
    if (!stopping_ && !standby_ && (context_->config.has_orders || !reader_) && path_.find_next())
      change_path();
  });
}

void exchange_client::change_path() {
  const std::string why = "it changes its proxy";
  if (resumed_ && !context_->config.has_orders) {
    if (auto machine = context_->outside.make_machine()) {
      standby_.emplace(*this, permit_, ++last_set_, std::move(machine).value(), path_.next_links(),
                       calls_from(*this, [this] { return path_.next_calls(); }));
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
  standby_tick_.cancel();
  if (const auto due = standby_->next_due())
    standby_tick_ = after(std::max<base::duration>(*due - now().steady, std::chrono::milliseconds{1}), [this] {
      standby_->tick(now());
      settle_standby();
    });

  if (standby_->is_over() || (standby_->is_ready() && (stopping_ || !links_)))
    return drop_standby();
  if (!standby_->is_ready())
    return;
  answer_now(false);
  standby_->swap(links_, calls_, machine_);
  path_.take_next();
  links_.proven();
  context_->spending.ended(now().steady);
  standby_timer_ = after(standby_max, [this] { drop_standby(); });
  arm_tick();
}

void exchange_client::drop_standby() {
  standby_tick_.cancel();
  standby_timer_.cancel();
  standby_.reset();
  path_.drop_next();
}

} // namespace cafnode::session
