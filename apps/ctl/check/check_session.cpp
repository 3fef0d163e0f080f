#include "apps/ctl/check/check_session.hpp"

#include "actors/session/machine_settings.hpp"
#include "conf/venue_keys.hpp"
#include "conf/venue_profile.hpp"

#include <algorithm>
#include <charconv>

namespace cafnode::exchange_check {

namespace {

using namespace std::chrono_literals;

constexpr auto late_window = 500ms;
constexpr auto late_by = 1500ms;

} // namespace

check_session::check_session(check_settings settings)
    : settings_{std::move(settings)},
      connection_{{settings_.exchange, settings_.clock, settings_.proxy, [this] { return is_interrupted(); },
                   [this](const venues::event& happened) { on_event(happened); }, settings_.recording}} {
  settings_.login.channels.clear();
  settings_.login.query_deadline = settings_.timeout;
  settings_.login.answer_deadline = settings_.timeout + late_window + late_by;
}

void check_session::on_event(const venues::event& happened) {
  tracker_.note(happened);
  if (const auto* warning = std::get_if<venues::upkeep_failed>(&happened); warning != nullptr && settings_.warn)
    settings_.warn(warning->text);
  const auto measure = [this](std::optional<base::time_point>& since,
                              std::optional<std::chrono::milliseconds>& longest) {
    if (const auto began = std::exchange(since, std::nullopt))
      longest = std::max(longest.value_or(0ms),
                         std::chrono::ceil<std::chrono::milliseconds>(settings_.clock.now().steady - *began));
  };
  if (std::holds_alternative<venues::order_accepted>(happened) ||
      std::holds_alternative<venues::order_acknowledged>(happened))
    measure(unanswered_since_, times_.answer);
  else if (const auto* updated = std::get_if<venues::order_updated>(&happened);
           updated != nullptr && !updated->order.trigger)
    measure(unreported_since_, times_.report);
  else if (std::holds_alternative<venues::request_failed>(happened))
    unanswered_since_ = unreported_since_ = std::nullopt;
  if (const auto* told = std::get_if<venues::rate_reported>(&happened);
      told != nullptr && told->endpoint == venues::endpoint_place &&
      (told->window == 0ms || told->window == rate_window()))
    limit_told_ = std::max(limit_told_, told->limit);
  if (const auto* timer = std::get_if<venues::cancel_timer_set>(&happened))
    timer_due_ = {timer->is_confirmed ? timer->earliest_ms : timer_due_.earliest_ms,
                  std::max(timer_due_.latest_ms, timer->latest_ms)};
}

std::chrono::milliseconds check_session::rate_window() const {
  const auto rules = session::venue_of(settings_.exchange).rate_rules;
  const auto configured = std::ranges::find(rules, 0, &venues::rate_rule::limit);
  return configured == rules.end() ? 1000ms : configured->window;
}

std::chrono::milliseconds check_session::timer_length() const {
  const auto key = *std::ranges::find(conf::schema(), "cancel_after", &conf::key::path);
  return std::chrono::milliseconds{conf::key_at(settings_.exchange.venue, key).low};
}

bool check_session::log_in(bool cancel_on_disconnect) {
  if (const auto why = connection_.end().why; why == venues::give_up::banned || why == venues::give_up::refused)
    return false;
  auto login = settings_.login;
  login.cancel_on_disconnect = cancel_on_disconnect;
  if (cancel_on_disconnect && session::venue_of(settings_.exchange).orders.has_cancel_timer) {
    login.timer_tag = "exchangecheck";
    login.cancel_after = timer_length();
  }
  tracker_.connection_lost();
  unreported_since_.reset();
  return connection_.open(std::move(login), settings_.exchange.connect.deadline + 2 * settings_.timeout);
}

std::chrono::milliseconds check_session::lag() const {
  return std::chrono::milliseconds{session::proof_rules_of(settings_.exchange).lag_max_ms};
}

std::int64_t check_session::exchange_ms() const {
  return base::to_unix_ms(settings_.clock.now().wall) + offset_ms_;
}

reply check_session::await(const blocking_connection::sender& request) {
  constexpr int pages_max = 8; // the machine has a deadline for each
  return connection_.await(is_interrupted() ? 0 : connection_.send(request), pages_max * settings_.timeout);
}

reply check_session::ask_by_label(const std::string& label) {
  return ask(&venues::machine::query_label, label, settings_.instrument);
}

reply check_session::look_up(std::size_t index) {
  const auto of = orders().at(index);
  if (!of.is_stop)
    return ask_by_label(of.label);
  return ask(&venues::machine::look_up_order,
             venues::order_ref{settings_.instrument, of.order_id, of.label, false, true});
}

reply check_session::list_with_stops() {
  return await([this](session::machine_runner& runner) {
    runner.expect_stops_in(settings_.instrument);
    return runner.call(&venues::machine::list_open_orders);
  });
}

reply check_session::ask_timed(const std::function<reply()>& request, clock_sample& sample) {
  const auto take_time = [&sample](session::machine_runner& runner) -> venues::request_id {
    sample.exchange_ms = runner.machine().take_exchange_ms();
    return 0;
  };
  connection_.send(take_time); // that of an earlier answer
  sample = {.asked_ms = base::to_unix_ms(settings_.clock.now().wall)};
  auto answer = request();
  sample.answered_ms = base::to_unix_ms(settings_.clock.now().wall);
  connection_.send(take_time);
  return answer;
}

reply check_session::read_clock(clock_sample& sample) {
  auto listed = ask_timed([this] { return ask(&venues::machine::list_open_orders); }, sample);
  if (const auto* orders = listed.as<venues::orders_listed>())
    sample.exchange_ms = std::max(sample.exchange_ms, orders->exchange_ms);
  if (sample.exchange_ms == 0 && !listed.failure) { // its lists are not dated
    const auto path = conf::profile_of(settings_.exchange.venue).time_target(settings_.exchange);
    const auto told = ask_timed([&] { return ask(&venues::machine::read, path, std::string_view{"{}"}); }, sample);
    if (const auto digits = told.result.find_first_of("0123456789"); digits != std::string::npos) // it has no others
      std::from_chars(told.result.data() + digits, told.result.data() + told.result.size(), sample.exchange_ms);
  }
  offset_ms_ = sample.offset_ms();
  return listed;
}

/// Half of the account's rate at most, and never a burst. Stops are not timed: some go by HTTP, and are not streamed.
void check_session::pace(bool is_stop) {
  connection_.pause(next_order_at_ - settings_.clock.now().steady);
  unanswered_since_ = is_stop ? std::nullopt : std::optional{settings_.clock.now().steady};
  if (!unreported_since_)
    unreported_since_ = unanswered_since_;
  next_order_at_ = settings_.clock.now().steady + std::max(200ms, 2000ms / settings_.exchange.rate.matching_per_second);
}

reply check_session::place(const far_order& order, const std::string& label, bool is_late) {
  venues::order_request request;
  request.instrument = settings_.instrument;
  request.amount = order.amount;
  request.price = order.price;
  request.label = label;
  request.post_only = true;
  return send(std::move(request), is_late);
}

reply check_session::send(venues::order_request request, bool is_late) {
  pace(request.trigger.has_value());
  if (std::ranges::count(orders(), request.label, &tracked_order::label) == 0 && !is_interrupted())
    settings_.placing(request.label);
  request.valid_until_ms = exchange_ms() + (is_late ? -late_by : settings_.exchange.orders.valid_for).count();
  // A late order is signed as if it had been on its way since before its deadline.
  const auto signed_at = settings_.clock.now() + (is_late ? -(late_window + late_by) : 0ms);
  const auto id = is_interrupted() ? 0 : connection_.send([&](session::machine_runner& runner) {
    return runner.call_at(signed_at, &venues::machine::place, request);
  });
  tracker_.sent(request, id);
  return connection_.await(id, settings_.timeout);
}

reply check_session::amend(std::size_t index, const far_order& order) {
  pace();
  const auto& of = orders().at(index);
  const venues::edit_request change{.order_id = of.order_id,
                                    .amount = order.amount,
                                    .price = order.amended_price,
                                    .post_only = true,
                                    .valid_until_ms = exchange_ms() + settings_.exchange.orders.valid_for.count(),
                                    .instrument = settings_.instrument,
                                    .label = of.label,
                                    .keeps_amount = true};
  return ask(&venues::machine::edit, change);
}

reply check_session::cancel(std::size_t index) {
  pace(orders().at(index).is_stop);
  const auto of = orders().at(index);
  auto answer = ask(&venues::machine::cancel_order,
                    venues::order_ref{settings_.instrument, of.order_id, of.label, false, of.is_stop});
  // An order that was only acknowledged may reach the book after its cancel.
  if (!answer.failure || answer.failure->disposition != venues::disposition::gone || !of.was_in_book)
    return answer;
  // A stop is gone also if it has fired, and its order may rest.
  const auto found = of.is_stop ? look_up(index) : reply{};
  if (const auto* listed = found.as<venues::orders_listed>();
      !of.is_stop || (listed != nullptr && listed->unreadable == 0 && listed->orders.empty() &&
                      orders()[index].latest.state == venues::order_state::untriggered))
    tracker_.mark_over(index);
  return answer;
}

std::string check_session::await_end(std::size_t index) {
  const auto deadline = settings_.clock.now().steady + lag() + settings_.timeout;
  while (!orders()[index].is_over && settings_.clock.now().steady < deadline) {
    if (const auto answer = look_up(index); answer.failure)
      return "a query failed: " + answer.failure->text;
    connection_.wait([&] { return orders()[index].is_over; }, 500ms);
  }
  return {};
}

/// For how long after its deadline it may still arrive.
std::chrono::milliseconds check_session::overdue(const tracked_order& order) const {
  const bool may_arrive = order.is_stop && !order.was_in_book && !order.is_over &&
                          !session::venue_of(settings_.exchange).orders.fences_stops;
  return std::chrono::milliseconds{may_arrive ? session::proof_rules_of(settings_.exchange).unfenced_ms : 0};
}

void check_session::settle(std::size_t index) {
  const auto& order = orders().at(index);
  if (!order.was_in_book) {
    const bool is_proof = exchange_ms() > order.valid_until_ms + (overdue(order) + lag()).count();
    const auto answer = look_up(index);
    if (const auto* listed = answer.as<venues::orders_listed>();
        listed != nullptr && listed->unreadable == 0 && is_proof && !order.was_in_book)
      tracker_.mark_over(index);
  }
  if (!order.order_id.empty() && !order.is_over)
    cancel(index);
  connection_.wait([&order] { return order.is_over; }, 1s);
}

void check_session::clean_up() {
  constexpr int logins_max = 3;
  is_cleaning_ = true;
  auto longest = 0ms;
  for (const auto& each : orders())
    longest = std::max(longest, overdue(each));
  const auto deadline =
      settings_.clock.now().steady + settings_.exchange.orders.valid_for + longest + lag() + 2 * settings_.timeout;
  int logins = 0;
  while (!std::ranges::all_of(orders(), &tracked_order::is_over) && !is_interrupted() &&
         settings_.clock.now().steady < deadline) {
    if (!connection_.is_ready()) {
      if (logins == logins_max)
        return;
      connection_.pause(logins++ * 1s);
      if (!log_in(false))
        continue;
    }
    for (std::size_t index = 0; index < orders().size(); ++index)
      if (!orders()[index].is_over)
        settle(index);
  }
}

} // namespace cafnode::exchange_check
