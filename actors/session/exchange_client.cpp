#include "actors/session/exchange_client.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/orders/refused_questions.hpp"
#include "actors/session/counting.hpp"
#include "actors/session/exits_only.hpp"
#include "actors/session/kept_refusal.hpp"
#include "actors/session/position_news.hpp"
#include "runtime/base/deferred_work.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::session {

namespace {

constexpr std::uint16_t normal_closure = 1000;
constexpr std::uint16_t going_away = 1001;

} // namespace

exchange_client::exchange_client(caf::actor_config& config, std::shared_ptr<session_context> context)
    : process_base{config, context->config.path + "/exchange_client"},
      context_{std::move(context)},
      counters_{context_->outside.record->counters},
      permit_{*this, context_->outside.master.lease.get()},
      phase_{now().steady},
      path_{*this, *context_},
      account_{*this,
               *context_,
               {.ask = [this](const account_request& request) { return on_account_request(request); },
                .go_on =
                    [this] {
                      if (const auto summary = std::exchange(held_summary_, std::nullopt))
                        on_reconciled(*summary);
                    },
                .refuse = [this](const std::string& why) { on_give_up(venues::give_up::refused, why, {}); }}} {}

caf::behavior exchange_client::behave() {
  context_->client = caf::actor_cast<caf::actor>(this);
  if (context_->outside.settings)
    context_->take_settings();
  context_->outside.record->set_client(context_->client);
  counters_.last_frame_ns.store(0, std::memory_order_relaxed);
  context_->pulse.dialing();
  context_->spending.ended(now().steady); // of one that was given up
  find_siblings();
  wait_for_turn();
  // CAF tries the handlers in turn, so the urgent ones come first. `delegated` saves it from preparing a response.
  return {
      [this](runner_woken) {
        if (!runner_->step_once() && standby_ && standby_->runner().step_once())
          settle_standby();
        return caf::delegated<void>{};
      },
      [this](answer_heartbeat) { answer_now(false); },
      [this](const order_command& command) { on_command(command); },
      [this](instrument_link_ready) { on_instrument_link(); },
      [this](const manager_up& up) { on_manager_up(up.manager); },
      [this](const gate_up& up) { on_gate_up(up.gate); },
      [this](send_probe wanted) {
        if (!resumed_)
          return;
        if (wanted.is_for_request)
          context_->pulse.doubted(now().steady);
        if (context_->answers.waits()) // it is the same frame, and a venue may hold back a second one
          return answer_now(false);
        runner_->call(wanted.is_for_request ? &venues::machine::probe_orders : &venues::machine::answer_heartbeat);
        settle_spending();
      },
      [this](const connection_silent& silent) { on_silent(silent.quiet); },
      [this](reconcile_waits) {
        got_on();
        if (!context_->was_live)
          tend_instruments();
      },
      [this](const reconciled& known) {
        // The word of a gate that is gone says nothing of what its successor knows.
        if (gate_ && current_sender() && current_sender()->id() == gate_->id())
          on_reconciled(known.summary);
      },
      [this](stream_began) { awaits_stream_began_ = false; },
      [this](orders_drained) {
        awaits_gate_ = false;
        finish_if_drained();
      },
      [this](const private_stream_muted& muted) { on_stream_muted(muted); },
      [this](orders_kept) { (has_links() && resumed_) ? runner_->tick() : void(); },
      [this](const clock_set_back& step) { on_clock_set_back(step); },
      [this](settings_changed) { on_settings_changed(); },
      [this](const account_request& request) { on_account_request(request); },
      [this](const close_connection& request) {
        context_->retries_at_once = held_;
        give_up(process::reason_code::peer_unavailable, "closed by operator", normal_closure, request.why);
      },
  };
}

// -- the link ---------------------------------------------------------------------------------------------------------

void exchange_client::on_input(const runner_input& input) {
  const auto at = input.at.steady;
  if (input.what == runner_input::kind::frame) {
    counters_.last_frame_ns.store(at.time_since_epoch().count(), std::memory_order_relaxed);
    count(counters_.frames_in);
    counters_.bytes_in.fetch_add(input.frame.size(), std::memory_order_relaxed);
    context_->pulse.attend(at);
    role_ = frame_role::news;
    return;
  }
  if (input.what == runner_input::kind::answer)
    context_->pulse.attend(at);
  if (input.status != 0 || input.what == runner_input::kind::opened)
    got_on();
  if (input.status != 0)
    context_->pulse.stirred(at);
}

void exchange_client::on_settled(const runner_input& input) {
  const auto at = input.at.steady;
  if (const auto exchange_ms = runner_->machine().take_exchange_ms(); exchange_ms != 0) {
    const auto asked = runner_->machine().exchange_ms_asked_at();
    context_->exchange.heard(exchange_ms, at, asked);
    if (context_->outside.share_time)
      context_->outside.share_time({exchange_ms, asked.value_or(base::time_point{}), at});
  }
  settle_spending();
  if (input.what == runner_input::kind::frame)
    context_->pulse.heard(role_, at);
  if (input.what == runner_input::kind::frame || input.what == runner_input::kind::answer)
    finish_if_drained();
}

void exchange_client::on_closed(const net::close_info& info) {
  if ((info.cause == net::close_cause::proxy_failed || info.cause == net::close_cause::proxy_refused) && redial())
    return;

  count_unanswered(info.cause == net::close_cause::by_peer && runner_->machine().ends_for_heartbeat(info.code));
  if (stopping_)
    return stop(*stopping_);
  give_up(process::reason_code::peer_unavailable, std::string{net::to_string(info.cause)}, info.code,
          info.reason.empty() ? info.detail : info.reason + "; " + info.detail, info.retry_after, info.http_status,
          info.at_home);
}

// -- the machine's effects --------------------------------------------------------------------------------------------

void exchange_client::on_sent() {
  count(counters_.frames_out);
  context_->answers.spoke(now().steady);
}

void exchange_client::on_event(const venues::event& happened) {
  std::visit([this](const auto& one) { handle(one); }, happened);
}

void exchange_client::handle(const venues::stage_reached& reached) {
  if (stopping_)
    return;
  if (reached.stage == venues::stage::subscribing)
    on_logged_in();
  else if (reached.stage == venues::stage::resumed)
    on_set_up();
}

void exchange_client::on_logged_in() {
  if (context_->outside.logins) {
    context_->outside.logins->accepted();
    lift_kept_refusals(*context_);
  }
  advance(phase::subscribing, "logged in");
  if (context_->config.has_orders)
    setup_timer_ = after(has_failed_step_ ? base::duration{} : exits_wait_max, [this] { go_on_without_setup(); });
}

/// Its machine keeps trying. A new connection may fare better, at another address.
void exchange_client::go_on_without_setup() {
  if (phase_.current() != phase::subscribing)
    return;
  resumed_ = sends_exits_ = true;
  context_->pulse.ready(now().steady);
  advance(phase::reconciling, std::string{exits_only_cause} + runner_->machine().why_no_orders(now().steady));
  ask_for_reconciliation();
  setup_timer_ = after(context_->config.phases.subscribing, [this] {
    if (!stopping_)
      give_up(process::reason_code::peer_unavailable, "overdue", 0,
              at_peer("its set-up does not end: " + runner_->machine().why_no_orders(now().steady)));
  });
}

/// What it has found out before it had the account's stream may be out of date, so it reconciles in any case.
void exchange_client::on_set_up() {
  setup_timer_.cancel();
  if (phase_.current() == phase::closed)
    return;
  is_set_up_ = true;
  const bool is_late = std::exchange(resumed_, true);
  if (!is_late) {
    context_->pulse.ready(now().steady);
    advance(phase::reconciling, unfit_.empty() ? "subscribed" : std::string{exits_only_cause} + unfit_);
  }
  ask_for_reconciliation();
  account_timer_ = after({}, [this] { account_.look(); }); // not from inside the machine
  awaits_stream_began_ = is_late && gate_;
  if (awaits_stream_began_)
    process::tell(*this, gate_, stream_began{});
}

void exchange_client::handle(const venues::test_requested&) {
  count(counters_.heartbeats_asked);
  context_->answers.asked(now().steady, context_->pulse.away());
  if (!manager_ || CAFNODE_MAYBE("client.answers_by_itself")) {
    answer_now(true);
    return;
  }
  process::tell(*this, manager_, test_request_seen{});
  // A manager that is up but stuck must not cost the connection. Mostly it has answered when deferred work runs.
  if (std::exchange(deferring_self_, ctrl()))
    return;
  base::deferred_work::defer([this] {
    const auto alive = std::move(deferring_self_);
    if (has_links() && context_->answers.waits())
      answer_timer_ = after(context_->config.heartbeat.answer_deadline, [this] { answer_now(true); });
  });
}

void exchange_client::answer_now(bool by_ourselves) {
  if (!context_->answers.waits() || !has_links() || CAFNODE_MUTANT(heartbeats_unanswered))
    return;
  const auto sent_before = counters_.frames_out.load(std::memory_order_relaxed);
  runner_->call(&venues::machine::answer_heartbeat);
  settle_spending();
  answer_timer_.cancel();
  // Only what the link took is an answer; otherwise the end of the connection counts it as missed.
  if (counters_.frames_out.load(std::memory_order_relaxed) == sent_before)
    return;
  const auto written = now();
  count(counters_.heartbeats_answered);
  if (const auto span = context_->answers.answered(written.steady))
    count_answer(written, *span);
  if (!by_ourselves)
    return;
  count(counters_.heartbeats_by_client);
  context_->notify(fact::heartbeat_by_client{}, written, "the heartbeat manager was away; the client answered itself");
}

void exchange_client::count_answer(base::moment at, base::duration span) {
  counters_.answer_time.record(span);
  if (context_->answers.missed(span))
    count_missed(at, span, "a heartbeat was answered too late");
}

void exchange_client::count_missed(base::moment at, base::duration late, std::string_view how) {
  count(counters_.heartbeats_missed);
  context_->notify(fact::heartbeat_missed{late}, at, std::string{how});
}

void exchange_client::count_unanswered(bool for_it) {
  const auto at = now();
  context_->pulse.attend(at.steady);
  if (const auto late = context_->answers.ended(at.steady, for_it, context_->pulse.away()))
    count_missed(at, *late, "a heartbeat was not answered before the connection ended");
}

void exchange_client::handle(const venues::heartbeat_acknowledged& acknowledged) {
  counters_.round_trip.record(acknowledged.round_trip);
  counters_.order_socket_pongs += acknowledged.is_beside_orders ? 0 : 1;
  if (!acknowledged.is_beside_stream)
    counters_.stream_pinged_at = now().steady - acknowledged.round_trip;
  role_ = frame_role::answer;
  if (auto* way = path_.way())
    way->measured(acknowledged.round_trip);
  context_->pulse.acknowledged(acknowledged.round_trip, now().steady);
}

void exchange_client::handle(const venues::subscription_missing& missing) {
  context_->notify(fact::subscription_missing{missing.channels}, now(),
                   missing.why.empty() ? "the exchange left out channels that were asked for" : missing.why);
}

void exchange_client::handle(const venues::platform_changed& changed) {
  context_->notify(fact::platform_changed{changed.locked}, now(), changed.text);
}

void exchange_client::handle(const venues::protocol_fault& fault) {
  counters_.protocol_faults.fetch_add(fault.count, std::memory_order_relaxed);
  counters_.faults_by_kind.at(static_cast<std::size_t>(fault.kind)).fetch_add(fault.count, std::memory_order_relaxed);
  const auto at = now();
  const auto since = faults_.show(fault, at.steady);
  if (since)
    context_->notify(fact::protocol_fault{fault.kind, *since, fault.text}, at, fault.detail);
}

void exchange_client::handle(const venues::upkeep_failed& failed) {
  if (failed.forced_trade)
    report_forced_trade(*context_, *failed.forced_trade, now());
  const bool again = failed.retry_in > base::duration::zero();
  context_->notify(fact::upkeep_failed{again ? std::optional{failed.retry_in} : std::nullopt}, now(),
                   failed.text + (again ? "; tried again, the connection stays up" : ""));
  if (!again || is_set_up_ || !context_->config.has_orders)
    return;
  has_failed_step_ = true;
  if (phase_.current() == phase::subscribing)
    setup_timer_ = after({}, [this] { go_on_without_setup(); });
  show_what_is_missing();
}

template<class Answer>

requires requires(const Answer& answer) {
  answer.request;
}

void exchange_client::handle(const Answer& answer) {
  if constexpr (std::same_as<Answer, venues::request_failed>)
    if (answer.request != 0 && answer.request == account_request_.first)
      return orders::is_final_refusal(answer.disposition) ? account_request_.second.done({}) : void();
  note_failure(answer);
  const auto found = tokens_.find(answer.request);
  if (found == tokens_.end())
    return; // a request of the machine's own
  const auto token = found->second.token;
  const auto asked_ms = found->second.asked_ms;
  tokens_.erase(found);
  auto dated = answer;
  if constexpr (requires { dated.exchange_ms; })
    dated.exchange_ms = orders::evidence_ms(answer.exchange_ms, asked_ms, context_->config.care.proof);
  tell_gate({token, std::move(dated)});
}

/// The gate hears of it as it does from exchanges that only acknowledge.
void exchange_client::handle(const venues::cancel_counted& counted) {
  if (counted.count != 0)
    return handle(venues::order_acknowledged{counted.request, {}});
  handle(venues::request_failed{counted.request, 0, venues::disposition::gone, "no open order has this label"});
}

void exchange_client::handle(const venues::order_updated& updated) {
  tell_gate({0, updated});
}

void exchange_client::handle(const venues::filled& filled) {
  tell_gate({0, filled});
}

template<class MarketData>
void exchange_client::handle(const MarketData& data) {
  if (context_->outside.market)
    context_->outside.market->on_market(context_->config.name, data);
}

// -- the siblings -----------------------------------------------------------------------------------------------------

void exchange_client::on_manager_up(const caf::actor& manager) {
  if (manager == manager_)
    return;
  unwatch(manager_watch_);
  manager_ = manager;
  manager_watch_ = watch(manager, [this](const caf::error&) {
    manager_ = nullptr;
    // What it was asked and had not answered yet is answered here: no heartbeat is lost to a restart of ours.
    answer_timer_.cancel();
    answer_now(true);
  });
}

void exchange_client::on_silent(base::duration quiet) {
  const auto text = at_peer(fmt::format("nothing came for {} ms", to_ms(quiet)));
  if (auto* way = path_.way())
    way->fell_silent(text);
  if (has_links())
    runner_->lanes().discard_unsent();
  give_up(process::reason_code::peer_unavailable, "silent", 0, text);
}

// -- time and ends ----------------------------------------------------------------------------------------------------

/// Of several addresses only one may be what fails.
std::string exchange_client::at_peer(std::string_view text) const {
  return has_links() ? fmt::format("{}, at {}", text, runner_->lanes().peer()) : std::string{text};
}

void exchange_client::give_up(process::reason_code code, std::string cause, std::uint16_t close_code, std::string text,
                              std::chrono::milliseconds retry_after, std::uint16_t http_status, bool at_home) {
  if (phase_.current() == phase::closed)
    return;
  const auto at = now();
  context_->outside.record->set_closed({cause, close_code, text, at});
  if (!context_->lost_at) // the first of several closes in a row is the loss
    context_->lost_at = at.steady;
  context_->notify(fact::link_closed{cause, close_code, http_status, retry_after, at_home}, at, text);
  advance(phase::closed, cause + (text.empty() ? "" : ": " + text));
  stop(process::make_reason(code, cause + ": " + text, retry_after));
}

void exchange_client::on_stop(const caf::error& reason) {
  context_->retries_at_once = held_;
  if (stopping_ || !has_links() || !resumed_) {
    stop(reason);
    return;
  }
  stopping_ = reason;
  advance(phase::draining, process::text_of(reason));
  awaits_gate_ = gate_ && is_moving_ && context_->config.traits.only_acknowledges;
  if (gate_)
    process::tell(*this, gate_, orders_allowed{false, awaits_gate_});
  drain_timer_ = after(context_->config.drain_max, [this] { finish_stop(); });
  finish_if_drained();
}

void exchange_client::finish_if_drained() {
  if (stopping_ && !awaits_gate_ && runner_->machine().pending() == 0)
    finish_stop();
}

void exchange_client::finish_stop() {
  if (closing_)
    return;
  closing_ = true;
  drain_timer_ = after(context_->config.drain_max, [this] { stop(*stopping_); });
  // With cancel-on-disconnect the user wants no order left alone: the close cancels them. Without it they stay, and a
  // logout tells the exchange that this is meant.
  const bool has_heir = context_->outside.tenure && context_->outside.tenure->leaves_orders; // another node adopts them
  if (context_->config.has_orders && runner_->machine().has_logout() &&
      (has_heir || (is_moving_ && !CAFNODE_MUTANT(egress_move_without_logout)) ||
       !context_->config.cancel_on_disconnect))
    runner_->call(&venues::machine::log_out);
  else if (permit_.holds())
    runner_->close_lanes(going_away, "the node is stopping");
}

void exchange_client::on_end(const caf::error& reason) {
  if (is_current())
    count_unanswered(false);
  if (context_->outside.instruments)
    context_->outside.instruments->gave_up(id(), now().steady);
  reader_.reset();
  if (has_links())
    runner_->call(&venues::machine::abandon);
  if (gate_)
    process::tell(*this, gate_, news_ended{});
  if (is_current())
    context_->spending.ended(now().steady);
  if (context_->outside.logins)
    context_->outside.logins->left(login_name());
  context_->refusals.left(login_name());
  // One that was given up ends late: the board and the place are its successor's.
  if (is_current() && phase_.current() != phase::closed)
    advance(phase::closed, process::text_of(reason));
  if (runner_ && context_->links == &runner_->lanes())
    context_->links = nullptr;
  if (runner_)
    runner_->drop();
  if (context_->outside.sockets)
    context_->outside.sockets->close_idle_http();
  standby_.reset();
  path_.release();
  session_context::leave(context_->client, *this);
}

} // namespace cafnode::session
