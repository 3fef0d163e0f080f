#include "gateway/market/exchange_connection.hpp"

#include "actors/session/exits_only.hpp"
#include "actors/session/from_config.hpp"

#include <fmt/format.h>

namespace cafnode::gateway {

namespace {

constexpr std::chrono::seconds metered_probe_after_min{2}; // each probe is charged to the address

} // namespace

exchange_connection::exchange_connection(const event_loop& loop, const source_spec& spec,
                                         std::unique_ptr<venues::machine> machine, exchange_route route,
                                         std::function<void()> on_input,
                                         std::unique_ptr<session::recording::recorder> recorder)
    : loop_{loop},
      route_{std::move(route)},
      has_login_{spec.has_login()},
      query_credits_{session::venue_of(*spec.exchange).query_credits},
      on_input_{std::move(on_input)},
      spending_{spec.budget},
      silence_{is_metered() ? std::max<base::duration>(spec.probe_after, metered_probe_after_min) : spec.probe_after,
               2 * spec.probe_after},
      runner_{std::move(machine), tools(), *this, std::move(recorder)} {
  runner_.start();
}

session::runner_tools exchange_connection::tools() {
  return {.make_link = std::bind_front(&exchange_route::link, &route_),
          .make_call = loop_.ask_http ? session::call_maker{std::bind_front(&exchange_route::call, &route_)} : nullptr,
          .now = [this] { return loop_.clock->now(); },
          .wake = [this] { loop_.wake ? loop_.wake() : step(); },
          .wake_in = {},
          .is_supervised = true};
}

exchange_connection::~exchange_connection() {
  spending_.ended(loop_.now());
}

void exchange_connection::tick() {
  if (!is_open_ || failure_)
    return;
  const auto now = loop_.clock->now();
  bool is_held = false;
  runner_.lanes().each([&](net::ws_link& link) { is_held = is_held || (is_metered() && link.queued_bytes() != 0); });
  const auto received = runner_.lanes().bytes_received();
  was_held_ = was_held_ || is_held;
  if (const auto due = runner_.machine().next_due(); due && *due <= now.steady)
    runner_.tick();
  const auto verdict = silence_.look(received, is_held, now.steady);
  if (verdict == silence_watch::verdict::probe)
    probe();
  else if (verdict == silence_watch::verdict::silent)
    fail_as_silent("it has fallen silent");
}

void exchange_connection::settle() {
  if (!is_open_)
    return;
  if (std::exchange(owes_heartbeat_, false))
    probe();
  if (has_login_) {
    spending_.saw(runner_.machine().traffic(), loop_.now());
    spending_.end_turn(loop_.now());
  }
}

void exchange_connection::subscribe(std::vector<std::string> channels) {
  runner_.call(&venues::machine::change, venues::live_settings{std::move(channels), query_deadline, query_deadline});
}

bool exchange_connection::send_read(const exchange_read& wanted, on_read& done) {
  const auto now = loop_.clock->now();
  const bool can_pay = wanted.is_urgent ? spending_.query_wait(query_credits_, now.steady) <= base::duration{}
                                        : spending_.can_spare(query_credits_, now.steady);
  // A flatten may wait for the positions, so they need only the login if the rest of the set-up is late.
  const bool needs_no_setup = wanted.what == exchange_read::kind::positions && !failure_ && logged_in_ &&
                              now.steady >= *logged_in_ + session::exits_wait_max;
  if (!(is_live() || needs_no_setup) || !can_pay || (is_metered() && asked_.size() >= metered_reads_max))
    return false;
  const auto request = wanted.what == exchange_read::kind::positions  ? runner_.call(&venues::machine::list_positions)
                       : wanted.what == exchange_read::kind::balances ? runner_.call(&venues::machine::list_balances)
                       : wanted.what == exchange_read::kind::leverage
                           ? runner_.call(&venues::machine::set_leverage, wanted.method, wanted.leverage)
                           : runner_.call(&venues::machine::read, wanted.method, wanted.params);
  if (request == 0)
    return false;
  asked_.emplace(request, std::move(done));
  spending_.saw(runner_.machine().traffic(), now.steady);
  return true;
}

void exchange_connection::probe() {
  was_held_ = false;
  runner_.call(&venues::machine::answer_heartbeat);
}

void exchange_connection::fail(std::string why, base::duration pause) {
  if (!failure_)
    failure_ = {std::move(why), pause};
  runner_.mute();
}

void exchange_connection::fail_as_silent(std::string why) {
  if (way() && !failure_)
    way()->fell_silent(why);
  fail(std::move(why));
}

void exchange_connection::abandon() {
  runner_.mute();
  if (std::exchange(is_open_, false))
    runner_.call(&venues::machine::abandon);
}

bool exchange_connection::on_dialed() {
  is_open_ = true;
  silence_.start(loop_.now());
  return true;
}

void exchange_connection::on_settled(const session::runner_input& input) {
  frame_ = {};
  if (input.what != session::runner_input::kind::frame && input.what != session::runner_input::kind::answer)
    return;
  if (const auto at_ms = has_exchange_time_ ? 0 : runner_.machine().take_exchange_ms(); at_ms != 0) {
    has_exchange_time_ = true;
    items_.insert(items_.begin(), {feed_item::kind::clock, {}, {.at_ms = at_ms, .received = loop_.now()}});
  }
  on_input_();
}

void exchange_connection::on_closed(const net::close_info& info) {
  fail(fmt::format("{}: {}", net::to_string(info.cause), info.reason.empty() ? info.detail : info.reason),
       info.retry_after);
  on_input_();
}

bool exchange_connection::may_spend(const venues::credits& cost) {
  const bool is_granted = spending_.ask_turn(session::standing::fresh, cost, loop_.now()).granted;
  if (!is_granted) // no connection with orders ever waits behind this one
    spending_.forget_ask(loop_.now());
  return is_granted;
}

void exchange_connection::on_give_up(venues::give_up why, std::string_view text,
                                     std::chrono::milliseconds retry_after) {
  if (why == venues::give_up::over_rate && is_metered())
    way()->over_rate(retry_after);
  else if (why == venues::give_up::over_rate)
    spending_.drain(loop_.now());
  else if (why == venues::give_up::banned)
    route_.banned(retry_after);
  fail(std::string{text}, why == venues::give_up::refused ? refused_pause : retry_after);
}

void exchange_connection::on_event(const venues::event& happened) {
  if (const auto* reached = std::get_if<venues::stage_reached>(&happened);
      reached != nullptr && reached->stage == venues::stage::resumed) {
    is_resumed_ = true;
    runner_.lanes().proven();
  } else if (reached != nullptr && reached->stage == venues::stage::subscribing) {
    logged_in_ = loop_.now();
  } else if (std::holds_alternative<venues::connection_ending>(happened)) {
    is_ending_ = true;
  } else if (std::holds_alternative<venues::test_requested>(happened)) {
    owes_heartbeat_ = true;
  } else if (const auto* answered = std::get_if<venues::heartbeat_acknowledged>(&happened)) {
    confirmed_ = std::max(confirmed_, loop_.now() - answered->round_trip);
    if (way())
      way()->measured(answered->round_trip);
  } else {
    add_feed_items(items_, happened, frame_, loop_.clock->now());
    take_answer(happened);
  }
}

void exchange_connection::take_answer(const venues::event& happened) {
  using venues::refusal_reason;
  const auto answer = [this](venues::request_id request, read_result result) {
    if (auto open = asked_.extract(request))
      answers_.emplace_back(std::move(open.mapped()), std::move(result));
  };
  if (const auto* read = std::get_if<venues::read_answered>(&happened))
    answer(read->request, {.result = std::string{read->result}});
  else if (const auto* positions = std::get_if<venues::positions_listed>(&happened))
    answer(positions->request,
           positions->unreadable == 0
               ? read_result{.positions = positions->positions, .of_all_modes = positions->of_all_modes}
               : read_result{refusal_reason::no_answer, "some positions cannot be read"});
  else if (const auto* balances = std::get_if<venues::balances_listed>(&happened))
    answer(balances->request, {.balances = balances->balances, .total = balances->total});
  else if (const auto* failed = std::get_if<venues::request_failed>(&happened))
    answer(failed->request, failed->code == 0
                                ? read_result{refusal_reason::no_answer, failed->text}
                                : read_result{refusal_reason::exchange_refused, failed->text, std::string{frame_}});
}

} // namespace cafnode::gateway
